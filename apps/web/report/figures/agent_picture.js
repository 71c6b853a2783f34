// Draws each agent as a box filled to its usage, before and after a change. An agent has the same position on both sides.
import {element} from '../../app/common/dom.js';
import {drawWhenVisible} from '../parts/drawing.js';
import {svg} from '../parts/svg.js';
import {hideTooltip, showTooltip} from '../parts/tooltip.js';
import {UNITS} from '../parts/units.js';

const GROUPS_MAX = 12;
const SIZES = [96, 72, 56, 44, 34, 26, 20, 15, 12, 9, 7, 6, 5, 4, 3];  // The possible sizes of a box with its gap, in pixels.
const HEIGHT = 480;  // The boxes get the largest size that fits this height.
const HEADING = 24;
const LETTER = 6.6;
const FATES = {stays: 'Kept', goes: 'Removed', comes: 'New'};
const ABSENT = {before: 'comes', after: 'goes'};

const present = (agents, side) => agents.filter(agent => agent.fate !== ABSENT[side]);
const counted = ({length}, noun) => `${UNITS.count.text(length)} ${noun}${length === 1 ? '' : 's'}`;
const ending = (text, letters) => text.length > letters ? `…${text.slice(1 - letters)}` : text;

// Returns the largest groups, and one group that combines all the others.
function groupsOf(agents) {
  const named = new Map(agents.map(({group}) => [group, []]));
  for (const agent of agents) named.get(agent.group).push(agent);
  const groups = [...named].map(([name, members]) => ({name, members}));
  if (groups.length > GROUPS_MAX) {
    const others = groups.sort((a, b) => b.members.length - a.members.length).splice(GROUPS_MAX - 1);
    groups.push({name: 'Others', members: others.flatMap(group => group.members)});
  }
  const rank = agent => Object.keys(FATES).indexOf(agent.fate);
  for (const {members} of groups) members.sort((a, b) => rank(a) - rank(b) || b.before - a.before);
  return groups;
}

function gridOf(groups, width, size) {
  const columns = Math.max(1, Math.floor(width / size));
  const tops = [0];
  for (const {members} of groups) tops.push(tops.at(-1) + HEADING + size * Math.ceil(members.length / columns));
  return {size, columns, tops, height: tops.at(-1)};
}

// Draws the boxes with only a few SVG paths, however many agents there are.
function boxes(members, side, top, {size, columns}) {
  const named = size >= 56;
  const wide = size - Math.ceil(size / 12), high = named ? size - 22 : wide;
  const placed = members.map((agent, at) => ({...agent, x: at % columns * size, y: top + Math.floor(at / columns) * size}));
  const box = ({x, y}, part) => `M${x} ${y + high}h${wide}v${-(Math.min(1, part) * high).toFixed(1)}h${-wide}z`;
  const cross = ({x, y}) => `M${x} ${y}l${wide} ${high}m0 ${-high}l${-wide} ${high}`;
  return Object.keys(FATES).map(fate => {
    const some = placed.filter(agent => agent.fate === fate);
    if (some.length === 0 || (fate === 'comes' && side === 'before')) return null;
    const path = (kind, shape) => svg('path', {class: kind, d: some.map(shape).join('')});
    return svg('g', {class: fate},
      fate === ABSENT[side]
        ? path('gone', agent => (size >= 12 ? box(agent, 1) : '') + cross(agent))
        : [path('band', agent => box(agent, 1)), path('solid', agent => box(agent, agent[side]))],
      named && some.map(({name, x, y}) =>
        svg('text', {x: x + wide / 2, y: y + high + 14, 'text-anchor': 'middle'},
          ending(name.replace(/\.[a-z].*/i, ''), Math.floor(wide / LETTER)))));
  });
}

function describe(event, agent) {
  if (!agent) return hideTooltip();
  const use = side => agent.fate === ABSENT[side] ? 'not there' : `${UNITS.fraction.text(agent[side])} full`;
  showTooltip(event, agent.name,
    [['Group', agent.group], ['Before', use('before')], ['After', use('after')], ['Note', agent.note]].filter(([, text]) => text));
}

function sideOf(side, title, groups, noun) {
  let grid;
  const agentAt = ({clientX, clientY}) => {
    const {left, top} = plot.getBoundingClientRect();
    const at = grid.tops.findIndex(end => end > clientY - top) - 1;
    const [column, row] = [clientX - left, clientY - top - grid.tops[at] - HEADING].map(pixels => Math.floor(pixels / grid.size));
    return row >= 0 && column < grid.columns && groups[at].members[row * grid.columns + column];
  };
  const plot = element('div', {
    class: 'boxes', role: 'img', 'aria-label': `The ${noun}s ${side}`,
    onpointermove: event => describe(event, grid && agentAt(event)), onpointerleave: hideTooltip,
  });
  drawWhenVisible(plot, width => {
    const grids = SIZES.map(size => gridOf(groups, width, size));
    grid = grids.find(({height}) => height <= HEIGHT + HEADING * groups.length / 2) || grids.at(-1);
    plot.replaceChildren(svg('svg', {viewBox: `0 0 ${width} ${grid.height}`}, groups.map(({name, members}, at) => [
      name && svg('text', {y: grid.tops[at] + HEADING - 7},
        ending(`${name}: ${counted(present(members, side), noun)}`, Math.floor(width / LETTER))),
      boxes(members, side, grid.tops[at] + HEADING, grid)])));
  });
  const there = present(groups.flatMap(group => group.members), side);
  const mean = there.reduce((sum, agent) => sum + agent[side], 0) / there.length;
  return element('div', {id: `agents-${side}`},
    element('h3', {}, `${title}: ${counted(there, noun)}`, there.length > 0 && `, ${Math.round(100 * mean)} % full on average`), plot);
}

export function agentPicture(title, agents, noun = 'agent') {
  const groups = groupsOf(agents);
  const keys = Object.entries(FATES).filter(([fate]) => agents.some(agent => agent.fate === fate));
  return element('section', {class: 'card chart', id: 'agent-picture'},
    element('div', {class: 'row'}, element('h2', {}, title || 'Agents before and after'),
      keys.map(([fate, name]) => element('span', {}, element('span', {class: fate}, '■ '), name))),
    element('p', {class: 'muted about'}, `Each ${noun} is a box. Its fill level shows the utilization of its most used resource.`),
    element('div', {class: 'sides'}, sideOf('before', 'Before', groups, noun), sideOf('after', 'After', groups, noun)));
}
