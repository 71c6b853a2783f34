// How much of a resource each agent uses over time.
import {element} from '../../app/common/dom.js';
import {themeColour} from '../parts/styles.js';
import {showTooltip} from '../parts/tooltip.js';
import {UNITS} from '../parts/units.js';
import {chooser} from '../parts/widgets.js';
import {AgentPane} from './agent_rows.js';
import {numbersOf} from './column.js';
import {inTerms} from './words.js';

const SHADES = 101;
const STOPS = 5;

// Returns a gradient through the colours --heat-0 to --heat-4, with four bytes for each shade.
function ramp() {
  const context = element('canvas', {width: SHADES, height: 1}).getContext('2d');
  context.fillStyle = context.createLinearGradient(0.5, 0, SHADES - 0.5, 0);
  for (let stop = 0; stop < STOPS; stop++) context.fillStyle.addColorStop(stop / (STOPS - 1), themeColour(`heat-${stop}`));
  context.fillRect(0, 0, SHADES, 1);
  return new Uint32Array(context.getImageData(0, 0, SHADES, 1).data.buffer);
}

export class HeatMap {
  // `resources` holds the name and the key of each resource.
  constructor(axis, map, resources, about) {
    Object.assign(this, {axis, map, resource: resources[0], image: null, painted: ''});
    this.pane = new AgentPane(axis, {label: inTerms('Agents'), draw: () => this.draw(), hover: (event, share) => this.hover(event, share)});
    const rows = map.rows.length;
    this.pane.setHeight(rows * Math.min(22, Math.max(2, Math.floor(400 / rows))));
    const choose = index => {
      this.resource = resources[index];
      this.pane.redraw();
    };
    this.node = element('section', {class: 'card chart', id: 'heat-map'},
      element('div', {class: 'row'}, element('h2', {}, inTerms('Use of each agent')),
        element('span', {class: 'scale muted'}, '0 %', element('i'), '100 %'),
        chooser('Use of each agent: resource', resources.map(([name]) => name), choose)),
      element('p', {class: 'muted about'}, about), this.pane.node);
  }

  get cells() {
    return numbersOf(this.map[this.resource[1]]);
  }

  // Paints one pixel for each cell.
  paint() {
    const {cells, map} = this;
    const shades = ramp();
    const data = new ImageData(cells.length / map.rows.length, map.rows.length);
    const pixels = new Uint32Array(data.data.buffer);
    cells.forEach((used, index) => pixels[index] = used < 0 ? 0 : shades[Math.round(Math.min(1, used) * (SHADES - 1))]);
    this.image = element('canvas', {width: data.width, height: data.height});
    this.image.getContext('2d').putImageData(data, 0, 0);
  }

  draw() {
    const {axis, map} = this;
    const wanted = `${this.resource[1]} ${themeColour('heat-0')}`;
    if (this.painted !== wanted) this.paint();
    this.painted = wanted;
    const {context, width, height} = this.pane.canvas();
    context.clearRect(0, 0, width, height);
    context.imageSmoothingEnabled = false;
    const first = Math.floor(axis.from / map.interval);
    const count = Math.min(this.image.width, Math.ceil(axis.to / map.interval)) - first;
    context.drawImage(this.image, first, 0, count, map.rows.length,
      width * axis.shareOf(first * map.interval), 0, width * count * map.interval / axis.span, height);
    this.pane.showAgents(map.rows.map(([name], row) => ({name, middle: (row + 0.5) / map.rows.length})),
      agent => agent / map.agentsPerRow / map.rows.length);
  }

  hover(event, share) {
    const {cells, map} = this;
    const columns = cells.length / map.rows.length;
    const row = Math.floor(share * map.rows.length);
    const used = cells[row * columns + Math.min(columns - 1, Math.floor(this.axis.cursor / map.interval))];
    showTooltip(event, [...new Set(map.rows[row])].join(' to '), [[this.resource[0], used < 0 ? 'none' : UNITS.fraction.text(used)]]);
  }
}
