"""Turn an operator's picture into square PNG files.

Only the pixels are kept, so neither a script nor a camera's metadata can reach a browser.
"""

from io import BytesIO
from pathlib import Path

from PIL import Image, ImageOps, ImageStat

from ops.shared.errors import OperatorError

_SIZES = (64, 192, 512)
_SMALLEST_SIDE = 192
_LARGEST_SIDE = 6000
_MOST_BYTES = 5_000_000
_LIGHT = 200
"""A logo whose mean brightness, of 255, is above this would vanish on white."""


def icons(file: Path) -> list[bytes]:
    """Return the picture with 64, 192 and 512 pixels. Raise OperatorError if it is unsuitable."""
    picture = _read(file)
    background = _background(picture)
    opaque = Image.alpha_composite(Image.new("RGBA", picture.size, background), picture)
    found = []
    for size in _SIZES:
        square = ImageOps.pad(opaque, (size, size), Image.Resampling.LANCZOS, background)
        content = BytesIO()
        # A palette keeps even a photograph small, and the smallest size is a part of each page.
        # Pillow's default method would turn white into grey.
        colours = square.convert("RGB").quantize(method=Image.Quantize.MEDIANCUT)
        colours.save(content, "PNG", optimize=True, icc_profile=None)
        found.append(content.getvalue())
    return found


def _read(file: Path) -> Image.Image:
    if file.stat().st_size > _MOST_BYTES:
        raise OperatorError(f"{file} has over 5 MB: save a smaller copy; nothing was changed")
    try:
        with Image.open(file, formats=("PNG", "JPEG", "WEBP")) as picture:
            if not _SMALLEST_SIDE <= max(picture.size) <= _LARGEST_SIDE:
                raise OperatorError(
                    f"{file} has {picture.width} by {picture.height} pixels, but its longer side "
                    f"needs {_SMALLEST_SIDE} to {_LARGEST_SIDE}; nothing was changed"
                )
            if max(picture.size) > 10 * min(picture.size):
                raise OperatorError(f"{file} is too narrow for a square icon; nothing was changed")
            return ImageOps.exif_transpose(picture).convert("RGBA")
    except (OSError, SyntaxError, ValueError, Image.DecompressionBombError) as error:
        raise OperatorError(
            f"{file} is not a whole PNG, JPEG or WebP picture: export the logo as PNG; "
            "nothing was changed"
        ) from error


def _background(picture: Image.Image) -> str:
    """Return the colour on which the logo is visible, for its margins and transparent parts."""
    alpha = picture.getchannel("A")
    is_opaque = alpha.getextrema()[0] == 255
    is_light = ImageStat.Stat(picture.convert("L"), alpha).mean[0] > _LIGHT
    return "#14202b" if is_light and not is_opaque else "white"
