// Draws bars directly as pixels. Canvas calls are many times slower for tens of thousands of rectangles.

// Returns the pixel value for a colour that is written as `#rrggbb`.
const pixelOf = (colour, alpha = 255) =>
  new Uint32Array(Uint8Array.of(...[1, 3, 5].map(at => parseInt(colour.slice(at, at + 2), 16)), alpha).buffer)[0];

export class BarImage {
  // `scale`: pixels of the image for each pixel of the page.
  constructor(width, height, scale) {
    Object.assign(this, {width, height, gap: Math.round(scale), data: new ImageData(width, height)});
    this.pixels = new Uint32Array(this.data.data.buffer);
  }

  // Paints the background: each row, from `top` to `bottom`, in one of two alternating colours.
  stripe(rows, even, odd) {
    const start = share => this.width * Math.round(share * this.height);
    this.empty = [pixelOf(even), pixelOf(odd)];
    rows.forEach(({top, bottom}, index) => this.pixels.fill(this.empty[index % 2], start(top), start(bottom)));
  }

  fillOf(colour, hatching) {
    return {solid: pixelOf(colour), faint: pixelOf(colour, 110), hatching};
  }

  // Draws a bar with edges from 0 to 1. A large enough bar leaves a gap to its neighbours, except below a `joined` bar.
  bar(fill, left, right, top, bottom, joined) {
    const {width, height, gap, pixels} = this;
    const x = Math.round(left * width), y = Math.round(top * height);
    let xEnd = Math.round(right * width), yEnd = Math.round(bottom * height);
    if (xEnd - x >= 4 * gap) xEnd -= gap;
    if (!joined && yEnd - y >= 3 * gap) yEnd -= gap;
    if (xEnd === x || yEnd === y) return this.tint(fill.faint, Math.min(x, width - 1), xEnd, Math.min(y, height - 1), yEnd);
    for (let row = y; row < yEnd; row++) {
      for (let column = x; column < xEnd; column++) {
        const hatched = fill.hatching > 0 && (row + column * (2 - fill.hatching)) % (5 * gap) < gap;
        pixels[row * width + column] = hatched ? fill.faint : fill.solid;
      }
    }
  }

  // Draws a bar that is smaller than a pixel, but only where nothing else is drawn.
  tint(faint, x, xEnd, y, yEnd) {
    const {width, pixels, empty} = this;
    for (let row = y; row < Math.max(yEnd, y + 1); row++) {
      for (let at = row * width + x; at < row * width + Math.max(xEnd, x + 1); at++) {
        if (pixels[at] === empty[0] || pixels[at] === empty[1]) pixels[at] = faint;
      }
    }
  }
}
