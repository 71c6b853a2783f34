// A chart of time series, drawn by dygraphs. Drag to zoom in, double-click to zoom out.
import {colour, seriesColour} from './colours.js';
import {element, fill} from './dom.js';
import {time} from './format.js';

// Creates a graph without the dygraphs legend, whose inline styles the page's content security policy forbids.
export function graphWithoutLegend(node, rows, options) {
  const {Dygraph} = window;
  Dygraph.PLUGINS = Dygraph.PLUGINS.filter(plugin => plugin !== Dygraph.Plugins.Legend);
  return new Dygraph(node, rows, options);
}

const highest = (top, [, ...values]) => Math.max(top, ...values.filter(Number.isFinite));

export class Chart {
  // `series`: their names. `format` turns a value into text. The axis ends at `max`, or else at `maxAtLeast` or higher.
  // If `dots` is true, a single value between two gaps is also visible.
  constructor({title, series, format, max = 0, maxAtLeast = 1, dots = false}) {
    Object.assign(this, {series, format, max, maxAtLeast, dots, rows: [], hovered: -1, drawn: '', graph: null});
    this.legend = element('div', {class: 'row legend'});
    this.plot = element('div', {class: 'plot', role: 'img', 'aria-label': `Chart: ${title}`});
    this.node = element('section', {class: 'card stack'},
      element('div', {class: 'row'}, element('h2', {}, title), this.legend), this.plot);
  }

  // A row is a Date and a value for each series. NaN is a gap. The node must be in the document.
  show(rows) {
    const drawn = `${rows.length} ${rows[rows.length - 1]} ${colour('text')}`;
    if (rows.length === 0 || drawn === this.drawn) return;
    Object.assign(this, {rows, drawn});
    this.showLegend();
    if (!window.Dygraph) return fill(this.plot, element('p', {class: 'muted'}, 'Charts need dygraphs.'));
    const options = {
      colors: this.series.map((_, index) => seriesColour(index)),
      gridLineColor: colour('line'),
      axisLineColor: colour('line'),
      valueRange: [0, this.max || Math.max(this.maxAtLeast, 1.1 * rows.reduce(highest, 0))],
    };
    if (this.graph) this.graph.updateOptions({...options, file: rows});
    else this.graph = graphWithoutLegend(this.plot, rows, {...options, ...this.fixedOptions()});
  }

  destroy() {
    if (this.graph) this.graph.destroy();
  }

  fixedOptions() {
    const hover = row => {
      this.hovered = row;
      this.showLegend();
    };
    return {
      labels: ['Time', ...this.series],
      highlightCallback: (_event, _x, _points, row) => hover(row),
      unhighlightCallback: () => hover(-1),
      strokeWidth: 2,
      drawGapEdgePoints: this.dots,
      pointSize: 2,
      yRangePad: 4,
      axes: {
        x: {drawGrid: false, pixelsPerLabel: 70, axisLabelFormatter: date => date % 1000 === 0 ? time(date / 1000).slice(11) : ''},
        y: {axisLabelFormatter: value => this.format(value)},
      },
    };
  }

  showLegend() {
    const row = this.rows[this.hovered] || this.rows[this.rows.length - 1];
    fill(this.legend, this.series.map((name, index) => element('span', {class: 'badge', style: {color: seriesColour(index)}},
      `${name} ${Number.isNaN(row[index + 1]) ? '' : this.format(row[index + 1])}`)));
  }
}
