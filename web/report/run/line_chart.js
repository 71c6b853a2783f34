// Lines over time, drawn by dygraphs. The legend has their values at the cursor, or else over all that is in view.
import {graphWithoutLegend} from '../../app/common/chart.js';
import {colour} from '../../app/common/colours.js';
import {element} from '../../app/common/dom.js';
import {Legend} from '../parts/legend.js';
import {colourOf, dashesOf} from '../parts/styles.js';
import {UNITS, axisOf} from '../parts/units.js';
import {chooser} from '../parts/widgets.js';
import {TimePane} from './time_pane.js';

const PIXELS_PER_BIN = 2;

export const hasDygraphs = () => Boolean(window.Dygraph);

export class LineChart {
  // `choices`: the label and the names of each chooser. `view(...chosen)` returns {lines, unit, about, top}: lines as in
  // levels.js, a key of UNITS, a sentence, and the least top of the axis.
  constructor(axis, {id, title, choices = [], view}) {
    Object.assign(this, {axis, view, chosen: choices.map(([, names]) => names[0]), graph: null, bins: [], totals: []});
    this.about = element('p', {class: 'muted about'});
    this.legendPlace = element('div');
    this.pane = new TimePane(axis, {label: title, draw: () => this.draw()});
    this.pane.node.classList.add('lines');
    const choosers = choices.map(([label, names], place) => names.length > 1 && chooser(`${title}: ${label}`, names, index => {
      this.chosen[place] = names[index];
      this.choose();
    }));
    this.node = element('section', {class: 'card chart', id},
      element('div', {class: 'row'}, element('h2', {}, title), choosers), this.about, this.legendPlace, this.pane.node);
    axis.followers.push(() => this.showValues());
    this.choose();
  }

  choose() {
    const {lines, unit, about, top = 0} = this.view(...this.chosen);
    Object.assign(this, {lines: lines.filter(Boolean), unit: UNITS[unit], top, bins: [], totals: []});
    this.legend = new Legend(this.lines.map(line => line.name), 'time', this.pane.redraw);
    this.legendPlace.replaceChildren(this.legend.node);
    this.about.textContent = about;
    this.pane.redraw();
  }

  draw() {
    const {from, to, span} = this.axis;
    const count = Math.max(2, Math.round(this.pane.area.clientWidth / PIXELS_PER_BIN));
    this.bins = this.lines.map((line, index) => this.legend.shown[index] ? line.bins(from, to, count) : []);
    this.totals = this.lines.map(line => line.over(from, to));
    const highest = Math.max(this.top, ...this.bins.map(bins => bins.reduce((most, bin) => bin ? Math.max(most, bin[2]) : most, 0)));
    const {high, ticks} = axisOf(this.unit, 0, highest * (1 - 1e-4), 5);
    const none = [null, null, null];
    const rows = Array.from({length: count}, (_, bin) => [from + span * bin / (count - 1), ...this.bins.map(bins => bins[bin] || none)]);
    const labels = this.lines.map((_, index) => `line ${index}`);
    const options = {
      labels: ['time', ...labels],
      series: Object.fromEntries(labels.map((label, index) => [label, {color: colourOf(index), strokePattern: dashesOf(index)}])),
      dateWindow: [from, to],
      valueRange: [0, high],
      gridLineColor: colour('grid'),
      axisLineColor: 'transparent',
      axes: {
        x: {drawAxis: false, drawGrid: false, ticker: () => []},
        y: {axisLabelWidth: 74, ticker: () => ticks.map(({value, label}) => ({v: value, label}))},
      },
    };
    if (this.graph && this.size === `${count} ${this.lines.length}`) this.graph.updateOptions({...options, file: rows});
    else this.create(rows, options);
    this.size = `${count} ${this.lines.length}`;
    this.showValues();
  }

  create(rows, options) {
    if (this.graph) this.graph.destroy();
    const node = element('div', {class: 'plot'});
    this.pane.marks.replaceChildren(node);
    this.graph = graphWithoutLegend(node, rows, {
      ...options, customBars: true, fillAlpha: 0.2, strokeWidth: 1.7, gridLineWidth: 1, interactionModel: {}, rightGap: 0, yRangePad: 8,
      axisLabelFontSize: 12, pixelRatio: document.documentElement.classList.contains('paper') ? 2 : undefined,
    });
  }

  showValues() {
    const {axis} = this;
    const atCursor = bins => (bins[Math.min(bins.length - 1, Math.floor(bins.length * axis.shareOf(axis.cursor)))] || [])[1];
    const values = axis.cursor === null ? this.totals : this.bins.map(atCursor);
    this.legend.showValues(this.lines.map((_, index) => Number.isFinite(values[index]) ? this.unit.text(values[index]) : '–'));
  }
}
