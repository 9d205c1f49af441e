# SPDX-License-Identifier: Apache-2.0
"""Hosts with the layout of Enterprise Linux (EL). README.md describes them."""

from .host import PROFILES, El9Host, El10Host

__all__ = ["PROFILES", "El9Host", "El10Host"]
