// Each task as a bar on the CPUs of its agent, in the colour of its framework or its job.
import {element} from '../../app/common/dom.js';
import {megabytes, number} from '../../app/common/format.js';
import {Legend} from '../parts/legend.js';
import {colourOf, hatchingOf, themeColour} from '../parts/styles.js';
import {hideTooltip, showTooltip} from '../parts/tooltip.js';
import {UNITS} from '../parts/units.js';
import {chooser} from '../parts/widgets.js';
import {AgentPane} from './agent_rows.js';
import {BarImage} from './bar_image.js';
import {numbersOf} from './column.js';
import {inTerms} from './words.js';

const AGENTS_PER_PAGE = 16;
const PAGES_MAX = 200;
const JOB_COLOURS = 16;

export class Gantt {
  constructor(axis, gantt, frameworks, about, {onlyJobs, jobsRunning}) {
    Object.assign(this, {axis, gantt});
    const title = inTerms(onlyJobs ? 'Jobs on agents' : 'Tasks on agents');
    const {agents} = gantt;
    // An agent's height is proportional to its number of CPUs.
    this.tops = [0];
    for (const {cpus} of agents) this.tops.push(this.tops[this.tops.length - 1] + Math.max(1, cpus));
    this.pane = new AgentPane(axis, {label: inTerms(onlyJobs ? 'Jobs' : 'Tasks'),
      draw: () => this.draw(), hover: (event, share) => this.hover(event, share)});
    this.pane.setHeight(Math.round(Math.min(512, Math.max(160, 8 * this.tops[agents.length]))));
    this.legend = new Legend(frameworks, 'bars', this.pane.redraw);
    const size = Math.max(AGENTS_PER_PAGE, Math.ceil(agents.length / PAGES_MAX));
    const pages = [[0, agents.length]];
    for (let first = 0; first < agents.length && agents.length > size; first += size) {
      pages.push([first, Math.min(agents.length, first + size)]);
    }
    this.page = pages[0];
    const names = pages.map(([first, end], index) => index === 0 ? inTerms('All agents')
      : `${agents[first].name} to ${agents[end - 1].name}`);
    const choose = index => {
      this.page = pages[index];
      this.pane.redraw();
    };
    const colourBy = jobs => {
      this.byJob = this.legend.node.hidden = jobs;
      this.pane.redraw();
    };
    const colourings = ['By framework', 'By job'];
    if (onlyJobs) colourings.reverse();
    colourBy(onlyJobs);
    this.node = element('section', {class: 'card chart', id: 'gantt'},
      element('div', {class: 'row'}, element('h2', {}, title),
        Boolean(jobsRunning) && frameworks.length > 1 &&
          chooser(`${title}: colours`, colourings, at => colourBy(colourings[at] === 'By job')),
        pages.length > 1 && chooser(`${title}: agents`, names, choose)),
      element('p', {class: 'muted about'}, about), this.legend.node, this.pane.node);
  }

  // Returns a vertical position, from 0 at the top of the page to 1 at the bottom.
  heightOf(row, cpus = 0) {
    const {tops, page} = this;
    return (tops[row] + cpus - tops[page[0]]) / (tops[page[1]] - tops[page[0]]);
  }

  // Calls `visit(task, left, right, top, bottom)` for each bar in view, with its edges from 0 to 1.
  eachBar(visit) {
    const {axis, gantt, page: [first, end], legend: {shown}} = this;
    const [tasks, begins, ends] = ['tasks', 'begins', 'ends'].map(name => numbersOf(gantt.bars[name]));
    const [rows, started, ended, frameworks] = ['rows', 'started', 'ended', 'frameworks'].map(name => numbersOf(gantt[name]));
    for (let bar = 0; bar < tasks.length; bar++) {
      const task = tasks[bar];
      const row = rows[task];
      if (row < first || row >= end || ended[task] < axis.from || started[task] > axis.to) continue;
      if (!this.byJob && !shown[frameworks[task]]) continue;
      visit(task, Math.max(0, axis.shareOf(started[task])), Math.min(1, axis.shareOf(ended[task])),
        this.heightOf(row, begins[bar]), this.heightOf(row, ends[bar]));
    }
  }

  draw() {
    const {gantt: {agents, stride}, page: [first, end]} = this;
    const {context, width, height, scale} = this.pane.canvas();
    const rows = agents.slice(first, end).map(({name}, index) => {
      const [top, bottom] = [this.heightOf(first + index), this.heightOf(first + index + 1)];
      return {name, top, bottom, middle: (top + bottom) / 2};
    });
    if (!this.image || this.image.width !== width || this.image.height !== height) this.image = new BarImage(width, height, scale);
    const {image} = this;
    image.stripe(rows, themeColour('page'), themeColour('surface'));
    const fills = Array.from({length: this.byJob ? JOB_COLOURS : this.legend.shown.length},
      (_, index) => image.fillOf(colourOf(index), hatchingOf(index)));
    const [frameworks, jobs] = [this.gantt.frameworks, this.gantt.jobs].map(numbersOf);
    const fillOf = task => fills[this.byJob ? (5 * frameworks[task] + jobs[task]) % JOB_COLOURS : frameworks[task]];
    this.eachBar((task, left, right, top, bottom) => image.bar(fillOf(task), left, right, top, bottom, this.byJob));
    context.putImageData(image.data, 0, 0);
    this.pane.showAgents(rows, agent => this.heightOf(Math.min(end, Math.max(first, Math.ceil(agent / stride)))));
  }

  hover(event, y) {
    const {axis, gantt} = this;
    const x = axis.shareOf(axis.cursor);
    const {width, height} = this.pane;
    let [found, nearest] = [-1, 2];
    this.eachBar((task, left, right, top, bottom) => {
      const pixels = Math.max(0, width * (left - x), width * (x - right), height * (top - y), height * (y - bottom));
      if (pixels < nearest) [found, nearest] = [task, pixels];
    });
    if (found < 0) return hideTooltip();
    const of = name => numbersOf(gantt[name])[found];
    showTooltip(event, gantt.names[found], [
      [inTerms('Agent'), gantt.agents[of('rows')].name],
      ['Resources', `CPUs ${number(of('cpus'))}, memory ${megabytes(of('mem'))}${of('gpus') > 0 ? `, GPUs ${number(of('gpus'))}` : ''}`],
      ['Waited', UNITS.seconds.text(of('started') - of('submitted'))],
      ['Started', axis.text(of('started'))],
      ['Ran', UNITS.seconds.text(of('ended') - of('started'))],
      ['State', gantt.stateNames[of('states')]],
    ]);
  }
}
