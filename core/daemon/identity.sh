#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# identity.sh UID MARKER: prints the user's name and its groups' names, each followed by a zero byte, and then the marker.
id -zun "$1" || exit
# id exits with 1 for a group without a name, and prints its number.
id -zGn "$1" 2>/dev/null || [ $? -eq 1 ] || exit
printf %s "$2"
