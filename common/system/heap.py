"""Return freed memory to the operating system."""

import ctypes


def trim() -> None:
    """Release the free pages of the heap, which glibc keeps as long as a later one is in use."""
    if malloc_trim := getattr(ctypes.CDLL(None), "malloc_trim", None):
        malloc_trim(0)
