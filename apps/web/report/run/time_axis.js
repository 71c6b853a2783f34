// The part of the run that is in view, and the cursor. All charts over time share one of these.
import {element} from '../../app/common/dom.js';
import {UNITS} from '../parts/units.js';

const ZOOM_MAX = 1e6;
const GESTURE_PAUSE_MS = 250;
const PARTS = [[86400, 'd'], [3600, 'h'], [60, 'min']];

// Formats a time as in `1 h 20 min`, accurate to about `precision` seconds.
export function clockText(time, precision) {
  if (time < 1 && precision < 1e-2) return time > 0 ? `${Number((1000 * time).toFixed(precision < 1e-3 ? 3 : 0))} ms` : '0';
  const [unit] = PARTS.find(([size]) => precision >= size) || [10 ** Math.min(0, Math.floor(Math.log10(precision)))];
  let left = Math.round(time / unit) * unit + unit / 1000;
  const parts = PARTS.map(([size, name]) => {
    const count = Math.floor(left / size);
    left -= count * size;
    return count > 0 && `${count} ${name}`;
  });
  const seconds = unit > 1 ? 0 : Number(left.toFixed(Math.round(-Math.log10(unit))));
  return [...parts, seconds > 0 && `${seconds} s`].filter(Boolean).join(' ') || '0';
}

export class TimeAxis {
  constructor(end, faults) {
    Object.assign(this, {end: end || 1e-3, faults, from: 0, to: end || 1e-3, cursor: null, viewers: [], followers: []});
    this.range = element('span', {id: 'range', class: 'muted', role: 'status'});
    this.whole = element('button', {id: 'whole', onclick: () => this.show(0, this.end)}, 'Show all');
    this.tools = [this.range, this.whole];
    this.whole.hidden = this.range.hidden = true;
    this.moving = false;
  }

  get span() {
    return this.to - this.from;
  }

  // Returns the position of `time`: 0 at the left edge and 1 at the right edge.
  shareOf(time) {
    return (time - this.from) / this.span;
  }

  text(time) {
    return clockText(time, this.span / 1000);
  }

  show(from, to) {
    const span = Math.min(this.end, Math.max(to - from, this.end / ZOOM_MAX));
    this.from = Math.max(0, Math.min(from, this.end - span));
    this.to = this.from + span;
    this.whole.hidden = this.range.hidden = span === this.end;
    this.range.textContent = `${this.text(this.from)} to ${this.text(this.to)}`;
    for (const viewer of this.viewers) viewer();
  }

  // Moves the visible range. Charts are drawn with less detail during a gesture.
  move(from, to) {
    clearTimeout(this.pause);
    this.moving = true;
    this.pause = setTimeout(() => {
      this.moving = false;
      this.show(this.from, this.to);
    }, GESTURE_PAUSE_MS);
    this.show(from, to);
  }

  // Zooms so that the time `around` keeps its position on the screen.
  zoom(factor, around = this.from + this.span / 2) {
    const span = Math.max(this.span * factor, this.end / ZOOM_MAX);
    const from = around - span * this.shareOf(around);
    this.move(from, from + span);
  }

  pan(time) {
    this.move(this.from + time, this.to + time);
  }

  // Moves the cursor to `time`, or hides it if `time` is null.
  point(time) {
    this.cursor = time;
    for (const follower of this.followers) follower();
  }

  ticks(pixels) {
    const step = UNITS.seconds.step(this.span * Math.min(0.5, (this.end > 20 * this.span ? 150 : 90) / pixels));
    const first = Math.ceil(this.from / step - 1e-9);
    const count = Math.floor(this.to / step + 1e-9) - first + 1;
    return Array.from({length: count}, (_, index) => (first + index) * step).map(time => ({time, label: clockText(time, step)}));
  }
}
