# SPDX-License-Identifier: Apache-2.0
"""The benchmark of ordinary life. README.md describes it."""
