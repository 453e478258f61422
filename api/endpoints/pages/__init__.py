"""The web pages, their files, and the manual."""
