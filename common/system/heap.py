"""Return freed memory to the operating system."""

import ctypes

_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD = -1, -3


def trim() -> None:
    """Release the free pages of the heap, which glibc keeps as long as a later one is in use."""
    if malloc_trim := getattr(ctypes.CDLL(None), "malloc_trim", None):
        malloc_trim(0)


def keep_no_large_blocks() -> None:
    """From now on, release each block of 8 MiB or more when it is freed.

    By default, glibc raises this limit to the size of the largest block that has been freed. Each
    thread's heap may then keep twice as much unused memory.
    """
    if mallopt := getattr(ctypes.CDLL(None), "mallopt", None):
        for limit in (_M_MMAP_THRESHOLD, _M_TRIM_THRESHOLD):
            mallopt(limit, 8 * 2**20)
