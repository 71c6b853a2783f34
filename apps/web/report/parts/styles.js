// How series differ: by 8 colours that are safe for colour blindness, then by dashes or hatching, and by markers.
import {colour} from '../../app/common/colours.js';
import {svg} from './svg.js';

const COLOURS = 8;
const DASHES = [[], [7, 4], [2, 3]];
const MARKERS = [
  'm-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0', 'm-3-3h6v6h-6z', 'm0-4.5l4.2 7.5h-8.4z', 'm0-4.5l4.5 4.5-4.5 4.5-4.5-4.5z',
  'm0 4.5l4.2-7.5h-8.4z',
];

const known = new Map();

// Reading a colour makes the browser compute all styles, so each is read once for each theme.
export function themeColour(name) {
  const key = `${document.documentElement.dataset.theme} ${name}`;
  if (!known.has(key)) known.set(key, colour(name));
  return known.get(key);
}

export const classOf = index => `series-${index % COLOURS + 1}`;
export const colourOf = index => themeColour(classOf(index));
export const dashesOf = index => DASHES[Math.floor(index / COLOURS) % DASHES.length];
// Returns the hatching of a series: 0 for none, 1 for slanted, 2 for horizontal.
export const hatchingOf = index => Math.floor(index / COLOURS) % 3;
export const markerAt = (index, x, y) => `M${x} ${y}${MARKERS[index % MARKERS.length]}`;

export const linePath = (index, d) => svg('path', {class: 'line', d, 'stroke-dasharray': dashesOf(index).join(' ') || undefined});

let patterns = 0;

export function barPath(index, d) {
  const round = hatchingOf(index);
  const id = `hatching-${patterns++}`;
  return [
    svg('path', {class: 'solid', d}),
    round > 0 && svg('pattern', {id, width: 5, height: 5, patternUnits: 'userSpaceOnUse', patternTransform: `rotate(${45 * round})`},
      svg('path', {class: 'hatching', d: 'M2.5 0v5'})),
    round > 0 && svg('path', {d, fill: `url(#${id})`}),
  ];
}

// `kind`: 'bars', 'lines', or 'time' for a line without markers.
export function swatch(index, kind) {
  return svg('svg', {class: `swatch ${classOf(index)}`, width: 22, height: 12, 'aria-hidden': true},
    kind === 'bars' ? barPath(index, 'M5 0h12v12h-12z') : linePath(index, 'M0 6h22'),
    kind === 'lines' && svg('path', {class: 'solid', d: markerAt(index, 11, 6)}));
}
