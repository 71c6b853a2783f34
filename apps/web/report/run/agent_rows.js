// A pane with agents from top to bottom: their names, and the faults that hit them.
import {element, fill} from '../../app/common/dom.js';
import {faultHatches} from './faults.js';
import {TimePane, percent} from './time_pane.js';

const LABEL_PIXELS = 17;

// Keeps the end of a long name, because the end is what distinguishes agents.
const shortened = name => name.length > 12 ? `…${name.slice(-11)}` : name;

export class AgentPane extends TimePane {
  constructor(axis, options) {
    super(axis, {...options, shaded: false});
    this.names = element('div', {class: 'names'});
    this.hatches = element('div', {class: 'layer'});
    this.marks.after(this.names, this.hatches);
  }

  // `rows` holds each row's name and the position of its middle, from 0 to 1. See faultHatches for `heightOf`.
  showAgents(rows, heightOf) {
    const {height} = this;
    let free = -Infinity;
    const labelled = rows.filter(({middle}) => middle * height >= free && (free = middle * height + LABEL_PIXELS));
    fill(this.names, labelled.map(({name, middle}) => element('span', {style: {top: percent(middle)}}, shortened(name))));
    this.hatches.replaceChildren(...faultHatches(this.axis, heightOf));
  }
}
