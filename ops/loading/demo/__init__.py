"""Generate the streets and crimes of Wexbourne, the fictional demo city."""
