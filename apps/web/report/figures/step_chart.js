// Lines with confidence bands, or groups of bars with whiskers, over named steps. Drag to zoom in, double-click to zoom out.
import {element} from '../../app/common/dom.js';
import {drawWhenVisible} from '../parts/drawing.js';
import {Legend} from '../parts/legend.js';
import {swatch} from '../parts/styles.js';
import {svg} from '../parts/svg.js';
import {hideTooltip, showTooltip} from '../parts/tooltip.js';
import {UNITS} from '../parts/units.js';
import {axes, goalLine, layOut} from './layout.js';
import {bars, lines} from './marks.js';

export class StepChart {
  // `chooser` replaces the title, and the sentence `about` is shown below it.
  constructor(id, chart, chooser, about) {
    this.heading = element('h2', {class: chooser && 'on-paper'});
    this.legendPlace = element('div');
    this.whole = element('button', {hidden: true, onclick: () => this.zoom(0, this.chart.steps.length - 1)}, 'Show all');
    this.plot = element('div', {
      class: 'steps', role: 'img',
      onpointermove: event => this.point(event),
      onpointerleave: () => this.leave(),
      onpointerdown: event => this.dragged = this.stepAt(event),
      onpointerup: event => this.drop(this.stepAt(event)),
      ondblclick: () => this.whole.click(),
    });
    this.node = element('section', {class: 'card chart', id},
      element('div', {class: 'row'}, this.heading, chooser, this.whole),
      about && element('p', {class: 'muted about'}, about), this.legendPlace, this.plot);
    this.redraw = drawWhenVisible(this.plot, () => this.draw());
    this.show(chart);
  }

  show(chart) {
    this.chart = chart;
    this.legend = new Legend(chart.series.map(series => series.name), chart.kind, this.redraw);
    this.legend.node.hidden = chart.series.length === 1 && ['', chart.title].includes(chart.series[0].name);
    this.legendPlace.replaceChildren(this.legend.node);
    if (chart.series.some(({misses = []}) => misses.includes(1))) {
      this.legendPlace.append(element('p', {class: 'bad about'}, '✕ This setting misses the goals.'));
    }
    this.heading.textContent = chart.title;
    this.plot.setAttribute('aria-label', `Chart: ${chart.title}`);
    this.zoom(0, chart.steps.length - 1);
  }

  zoom(first, last) {
    Object.assign(this, {first, last, layout: null});
    this.whole.hidden = last - first === this.chart.steps.length - 1;
    this.redraw();
  }

  shownSeries() {
    return this.chart.series.map((series, index) => ({...series, index})).filter(series => this.legend.shown[series.index]);
  }

  draw() {
    const {chart, first, last} = this;
    const series = this.shownSeries();
    if (!series.some(one => one.values.some(Number.isFinite))) {
      this.layout = null;
      return this.plot.replaceChildren(element('p', {class: 'muted'}, 'No values.'));
    }
    const layout = this.layout = layOut({chart, series, first, last, width: this.plot.clientWidth});
    this.cursor = svg('rect', {class: 'cursor', y: layout.top, height: layout.bottom - layout.top, width: 0});
    this.plot.replaceChildren(svg('svg', {viewBox: `0 0 ${layout.width} ${layout.height}`},
      this.cursor, axes(chart, layout), (chart.kind === 'bars' ? bars : lines)(series, layout), goalLine(chart, layout)));
  }

  stepAt(event) {
    if (!this.layout) return undefined;
    const x = event.clientX - this.plot.getBoundingClientRect().left;
    const distance = step => Math.abs(this.layout.x(step) - x);
    return this.layout.steps.reduce((best, step) => distance(step) < distance(best) ? step : best);
  }

  point(event) {
    const step = this.stepAt(event);
    if (step === undefined) return;
    const {chart, layout} = this;
    const ends = [step, this.dragged === undefined ? step : this.dragged].map(layout.x);
    const margin = chart.kind === 'bars' ? layout.slot / 2 : 1.5;
    this.cursor.setAttribute('x', Math.min(...ends) - margin);
    this.cursor.setAttribute('width', Math.abs(ends[0] - ends[1]) + 2 * margin);
    const {text} = UNITS[chart.unit];
    const interval = (low, high) => Number.isFinite(low) && Number.isFinite(high) && low < high &&
      element('span', {class: 'muted'}, ` (${text(low)} to ${text(high)})`);
    showTooltip(event, [chart.stepsTitle, chart.steps[step]].filter(Boolean).join(': '),
      this.shownSeries().filter(series => Number.isFinite(series.values[step])).map(({index, name, values, lows, highs}) =>
        [[swatch(index, chart.kind), name], [text(values[step]), interval(lows[step], highs[step])]]));
  }

  drop(step) {
    if (Math.abs(step - this.dragged) > 0) this.zoom(Math.min(step, this.dragged), Math.max(step, this.dragged));
    this.dragged = undefined;
  }

  leave() {
    this.dragged = undefined;
    if (this.cursor) this.cursor.setAttribute('width', 0);
    hideTooltip();
  }
}
