// What each chart over time has around its marks: the time axis, faults, the cursor, and the gestures that zoom.
import {element} from '../../app/common/dom.js';
import {drawWhenVisible} from '../parts/drawing.js';
import {hideTooltip} from '../parts/tooltip.js';

const LABEL_PIXELS = 80;  // As in report.css.
const DRAG_PIXELS_MIN = 4;
const SHADED_FAULTS_MAX = 12;  // Shading more faults would cover the chart.

export const percent = share => `${100 * share}%`;

// Returns the left edge and the width of the visible part of a fault, or null if no part is visible.
export function placeOf(axis, {from, to}) {
  if (to < axis.from || from > axis.to) return null;
  const [left, right] = [Math.max(0, axis.shareOf(from)), Math.min(1, axis.shareOf(to))];
  return {left: percent(left), width: percent(right - left)};
}

export class TimePane {
  // `draw()` puts the marks into `marks`. `hover(event, share)` gets the pointer's height, from 0 at the top to 1.
  constructor(axis, {label, draw, hover = () => {}, shaded = true}) {
    Object.assign(this, {axis, hover, shaded, drag: null});
    this.marks = element('div', {class: 'marks'});
    this.shades = element('div', {class: 'layer'});
    this.ticks = element('div', {class: 'ticks'});
    this.cursor = element('div', {class: 'cursor', hidden: true});
    this.time = element('span', {class: 'now', hidden: true});
    this.selection = element('div', {class: 'selection', hidden: true});
    this.area = element('div', {
      class: 'layer area', tabindex: 0, role: 'img', 'aria-label': `Chart: ${label}`,
      onpointerdown: event => this.press(event),
      onpointermove: event => this.move(event),
      onpointerup: event => this.release(event),
      onpointercancel: () => this.leave(),
      onpointerleave: () => this.leave(),
      ondblclick: () => axis.show(0, axis.end),
      onwheel: event => this.wheel(event),
      onkeydown: event => this.key(event),
    }, this.selection, this.cursor, this.time);
    this.node = element('div', {class: 'pane'}, this.ticks, this.marks, this.shades, this.area);
    this.redraw = drawWhenVisible(this.node, width => {
      this.width = Math.max(1, width - LABEL_PIXELS);
      draw();
      this.drawAxis();
    });
    axis.viewers.push(this.redraw);
    axis.followers.push(() => this.drawCursor());
  }

  drawAxis() {
    const {axis} = this;
    this.ticks.replaceChildren(...axis.ticks(this.width).map(({time, label}) =>
      element('span', {style: {left: percent(axis.shareOf(time))}, class: axis.shareOf(time) > 0.97 && 'last'}, label)));
    const places = this.shaded ? axis.faults.map(fault => placeOf(axis, fault)).filter(Boolean) : [];
    this.shades.replaceChildren(...places.length > SHADED_FAULTS_MAX ? [] : places.map(style => element('div', {class: 'shade', style})));
    this.drawCursor();
  }

  drawCursor() {
    const {axis} = this;
    const share = axis.shareOf(axis.cursor);
    this.cursor.hidden = this.time.hidden = axis.cursor === null || share < 0 || share > 1;
    if (this.cursor.hidden) return;
    this.cursor.style.left = this.time.style.left = percent(share);
    this.time.style.transform = `translateX(-${percent(share)})`;
    this.time.textContent = axis.text(axis.cursor);
  }

  timeAt({clientX}) {
    const {left, width} = this.area.getBoundingClientRect();
    return this.axis.from + this.axis.span * Math.min(1, Math.max(0, (clientX - left) / width));
  }

  press(event) {
    if (event.button !== 0) return;
    this.drag = {time: this.timeAt(event), x: event.clientX, pans: event.shiftKey};
    this.area.setPointerCapture(event.pointerId);
  }

  move(event) {
    const {axis, drag} = this;
    const time = this.timeAt(event);
    if (drag && drag.pans) return axis.pan(drag.time - time);
    axis.point(time);
    this.selection.hidden = !drag;
    if (drag) return Object.assign(this.selection.style, placeOf(axis, {from: Math.min(time, drag.time), to: Math.max(time, drag.time)}));
    const {top, height} = this.area.getBoundingClientRect();
    this.hover(event, Math.min(0.999999, Math.max(0, (event.clientY - top) / height)));
  }

  release(event) {
    const {drag} = this;
    const time = this.timeAt(event);
    this.leave();
    if (!drag || drag.pans || Math.abs(event.clientX - drag.x) < DRAG_PIXELS_MIN) return;
    this.axis.show(Math.min(time, drag.time), Math.max(time, drag.time));
  }

  leave() {
    this.drag = null;
    this.selection.hidden = true;
    this.axis.point(null);
    hideTooltip();
  }

  // Without a modifier key, the wheel scrolls the page. A pinch on a touchpad counts as Ctrl.
  wheel(event) {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    this.axis.zoom(Math.exp(Math.max(-0.4, Math.min(0.4, event.deltaY / 150))), this.timeAt(event));
  }

  key(event) {
    const {axis} = this;
    const action = {
      '+': () => axis.zoom(0.5), '=': () => axis.zoom(0.5), '-': () => axis.zoom(2), '0': () => axis.show(0, axis.end),
      'ArrowLeft': () => axis.pan(-axis.span / 4), 'ArrowRight': () => axis.pan(axis.span / 4),
    }[event.key];
    if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    action();
  }

  setHeight(pixels) {
    this.height = pixels;
    this.marks.style.height = `${pixels}px`;
  }

  // Provides a canvas that covers the whole area at the screen's resolution.
  canvas() {
    if (!this.sheet) this.marks.append(this.sheet = element('canvas', {class: 'layer'}));
    const scale = Math.max(devicePixelRatio, document.documentElement.classList.contains('paper') ? 2 : 1);
    const [width, height] = [Math.round(this.width * scale), Math.round(this.height * scale)];
    if (this.sheet.width !== width || this.sheet.height !== height) Object.assign(this.sheet, {width, height});
    return {context: this.sheet.getContext('2d'), width, height, scale};
  }
}
