// Lines over time, drawn by dygraphs. The legend has their values at the cursor, or else over all that is in view.
import {graphWithoutLegend} from '../../app/common/chart.js';
import {element} from '../../app/common/dom.js';
import {Legend} from '../parts/legend.js';
import {colourOf, dashesOf, themeColour} from '../parts/styles.js';
import {UNITS, axisOf} from '../parts/units.js';
import {chooser} from '../parts/widgets.js';
import {TimePane} from './time_pane.js';

const FEW_LINES = 4;  // With more lines than this, the lines are smoother and their bands fainter.

export const hasDygraphs = () => Boolean(window.Dygraph);

// Draws a band. The dygraphs plotter is many times slower, because it fills each segment separately.
function plotBand({drawingContext: context, points, plotArea: {y, h}, color, seriesCount}) {
  const half = (points[1].canvasx - points[0].canvasx) / 2;
  context.globalAlpha = seriesCount > FEW_LINES ? 0.08 : 0.2;
  context.fillStyle = color;
  for (const {canvasx, y_top: low, y_bottom: high} of points) {
    const left = Math.round(canvasx - half);
    if (h * (low - high) > 1) context.fillRect(left, y + h * high, Math.round(canvasx + half) - left, h * (low - high));
  }
  context.globalAlpha = 1;
}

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
    const {from, to, span, moving} = this.axis;
    const {linePlotter} = window.Dygraph.Plotters;
    const count = Math.max(2, Math.round(this.pane.width / (this.lines.length > FEW_LINES ? 4 : 2) / (moving ? 2 : 1)));
    this.bins = this.lines.map((line, index) => this.legend.shown[index] ? line.bins(from, to, count) : []);
    this.totals = this.lines.map(line => line.over(from, to));
    const highest = Math.max(this.top, ...this.bins.map(bins => bins.reduce((most, bin) => bin ? Math.max(most, bin[2]) : most, 0)));
    const {high, ticks} = axisOf(this.unit, 0, highest * (1 - 1e-4), 5);
    const none = [null, null, null];
    const rows = Array.from({length: count}, (_, bin) => [from + span * bin / (count - 1), ...this.bins.map(bins => bins[bin] || none)]);
    const labels = this.lines.map((_, index) => `line ${index}`);
    const options = {
      labels: ['time', ...labels],
      series: Object.fromEntries(labels.map((label, index) =>
        [label, {color: colourOf(index), strokePattern: moving ? null : dashesOf(index)}])),
      strokeWidth: moving ? 1 : 1.7,
      plotter: moving ? [linePlotter] : [plotBand, linePlotter],
      dateWindow: [from, to],
      valueRange: [0, high],
      gridLineColor: themeColour('grid'),
      axisLineColor: 'transparent',
      axes: {
        x: {drawAxis: false, drawGrid: false, ticker: () => []},
        y: {axisLabelWidth: 74, ticker: () => ticks.map(({value, label}) => ({v: value, label}))},
      },
    };
    const size = `${this.pane.width} ${this.lines.length}`;
    if (size === this.size) this.graph.updateOptions({...options, file: rows});
    else this.create(rows, options);
    this.size = size;
    this.showValues();
  }

  create(rows, options) {
    if (this.graph) this.graph.destroy();
    const node = element('div', {class: 'plot'});
    this.pane.marks.replaceChildren(node);
    this.graph = graphWithoutLegend(node, rows, {
      ...options, customBars: true, gridLineWidth: 1, interactionModel: {}, rightGap: 0, yRangePad: 8,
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
