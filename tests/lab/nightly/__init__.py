# SPDX-License-Identifier: Apache-2.0
"""The scenarios that only ./test --night runs."""
