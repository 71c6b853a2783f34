// How series differ: by 8 colours that are safe for colour blindness, then by dashes or hatching, and by markers.
import {colour} from '../../app/common/colours.js';
import {element} from '../../app/common/dom.js';
import {svg} from './svg.js';

const COLOURS = 8;
const DASHES = [[], [7, 4], [2, 3]];
const MARKERS = [
  'm-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0', 'm-3-3h6v6h-6z', 'm0-4.5l4.2 7.5h-8.4z', 'm0-4.5l4.5 4.5-4.5 4.5-4.5-4.5z',
  'm0 4.5l4.2-7.5h-8.4z',
];

export const classOf = index => `series-${index % COLOURS + 1}`;
export const colourOf = index => colour(classOf(index));
export const dashesOf = index => DASHES[Math.floor(index / COLOURS) % DASHES.length];
export const markerAt = (index, x, y) => `M${x} ${y}${MARKERS[index % MARKERS.length]}`;

export const linePath = (index, d) => svg('path', {class: 'line', d, 'stroke-dasharray': dashesOf(index).join(' ') || undefined});

let patterns = 0;

export function barPath(index, d) {
  const round = Math.floor(index / COLOURS) % 3;
  const id = `hatching-${patterns++}`;
  return [
    svg('path', {class: 'solid', d}),
    round > 0 && svg('pattern', {id, width: 5, height: 5, patternUnits: 'userSpaceOnUse', patternTransform: `rotate(${45 * round})`},
      svg('path', {class: 'hatching', d: 'M2.5 0v5'})),
    round > 0 && svg('path', {d, fill: `url(#${id})`}),
  ];
}

// What barPath draws, as the fill style of a canvas with `scale` pixels for each pixel of the page.
export function barFill(context, index, scale) {
  if (index < COLOURS) return colourOf(index);
  const size = Math.round(5 * scale);
  const tile = element('canvas', {width: size, height: size}).getContext('2d');
  tile.fillStyle = colourOf(index);
  tile.fillRect(0, 0, 0.7 * size, size);
  const pattern = context.createPattern(tile.canvas, 'repeat');
  pattern.setTransform(new DOMMatrix().rotate(45 * Math.floor(index / COLOURS)));
  return pattern;
}

// `kind`: 'bars', 'lines', or 'time' for a line without markers.
export function swatch(index, kind) {
  return svg('svg', {class: `swatch ${classOf(index)}`, width: 22, height: 12, 'aria-hidden': true},
    kind === 'bars' ? barPath(index, 'M5 0h12v12h-12z') : linePath(index, 'M0 6h22'),
    kind === 'lines' && svg('path', {class: 'solid', d: markerAt(index, 11, 6)}));
}
