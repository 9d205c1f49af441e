# SPDX-License-Identifier: Apache-2.0
"""The managers of PostgreSQL that nightly/postgresql_benchmark.py compares."""
