# shellcheck shell=sh disable=SC2016,SC2154
