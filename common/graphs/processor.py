"""Whether this processor can run RoutingKit.

The published wheels of routingkit-cch are compiled for the machines that built them, and do not
check the processor's features. On an older processor, the first search kills the process with
"Illegal instruction". We check the features instead of running a trial search, because the
vectorised loops run only on large networks.
"""

import ctypes
import platform
import sys
from functools import cache

from numpy._core._multiarray_umath import __cpu_features__

_X86_FEATURES = ("AVX2", "FMA3")
"""The x86 features that RoutingKit needs. It also uses BMI2, which we do not check, because every
processor with these two features has BMI2.
"""
_ARM_FEATURES = {"SVE2": (26, 1 << 1), "SVE": (16, 1 << 22)}
"""The getauxval key (AT_HWCAP2 or AT_HWCAP) and the bit mask of each Arm feature.

The values come from Linux's <elf.h> and <asm/hwcap.h>.
"""


@cache
def missing_feature() -> str | None:
    """Return the instruction set that RoutingKit needs and this processor lacks, or None."""
    machine = platform.machine().lower()
    if machine in ("x86_64", "amd64"):
        return next((name for name in _X86_FEATURES if not __cpu_features__[name]), None)
    if machine == "aarch64" and sys.platform == "linux":
        # Require SVE2 to be safe: the wheel uses SVE, and may have been compiled for SVE2.
        # On an Apple M4, kernels before 6.14 can report SVE2 although there is no SVE at all.
        flags = ctypes.CDLL(None).getauxval
        return next(
            (name for name, (key, bit) in _ARM_FEATURES.items() if not flags(key) & bit), None
        )
    return None


def notice() -> str | None:
    """Return a warning for the operator if this processor cannot run RoutingKit, or else None."""
    missing = missing_feature()
    if missing is None:
        return None
    return (
        f"this processor has no {missing}, so the route engine searches with SciPy instead of "
        "RoutingKit: the same walks, more slowly"
    )
