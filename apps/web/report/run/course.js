// Selects the time series that the report of a run shows.
import {numbersOf} from './column.js';
import {cardLevel, level} from './levels.js';
import {LineChart} from './line_chart.js';
import {Waits} from './waits.js';
import {inTerms} from './words.js';

const RESOURCES = [['CPUs', 'cpus'], ['Memory', 'mem'], ['GPUs', 'gpus']];
const PERCENTILES = {p99: 0.99, p90: 0.9, p50: 0.5};
const GROUPS = {'By framework': 'frameworks', 'By role': 'roles'};
const WAITS = {
  'Launch latency': ['latency', 'From submission until the framework knew that the task runs'],
  'Waiting time': ['waiting', 'From submission until the launch'],
};

export const resourcesOf = cluster => RESOURCES.filter(([, key]) => cluster[key]);
export const sentences = (...texts) => texts.filter(Boolean).join(' ');

const recordedLevel = (name, recorded, key) => recorded && recorded[key] ? [level(`${name}, recorded`, recorded[key], recorded)] : [];

function utilization({cluster, recorded}) {
  return {id: 'utilization', title: 'Utilization', view: () => ({
    unit: 'fraction', top: 1,
    about: `Fraction of the cluster that running ${cluster.onlyJobs ? 'jobs' : 'tasks'} use. Agents that are down count as capacity.`,
    lines: resourcesOf(cluster).map(([name, key]) => level(name, cluster[key], cluster)).concat(recordedLevel('CPUs', recorded, 'cpus')),
  })};
}

function cards({cluster}) {
  return cluster.cards && {id: 'gpu-cards', title: 'GPU cards', view: () => ({
    unit: 'fraction', top: 1, about: 'Shares of all cards. The free part of a partly used card is fragmented: only small tasks can use it.',
    lines: [
      level('Allocated', cluster.cards, cluster),
      level('Fragmented', cluster.fragmented, cluster),
      cardLevel('Whole cards free', cluster, (allocated, fragmented) => Math.max(0, 1 - allocated - fragmented)),
    ],
  })};
}

function queue(course, remarks) {
  const {cluster} = course;
  const groups = course.frameworks.length > 1 ? [...Object.keys(GROUPS), 'All tasks'] : ['All tasks'];
  return {id: 'queue', title: 'Queue length', choices: [['lines', groups]], view: group => ({
    unit: 'number', about: sentences('Tasks that wait for their launch.', remarks[GROUPS[group]]),
    lines: group in GROUPS
      ? course[GROUPS[group]].map(line => level(line.name, line.waiting, cluster))
      : [level('Waiting', cluster.waiting, cluster), level('Peak', cluster.waitingPeaks, cluster, true),
        ...recordedLevel('Waiting', !cluster.jobsWaiting && course.recorded, 'waiting')],
  })};
}

function latency(course, remarks) {
  const kinds = Object.keys(WAITS).filter(kind => course[WAITS[kind][0]].lengths.length > 0);
  const views = new Map([['All tasks', []]]);
  for (const [group, by] of course.frameworks.length > 1 ? Object.entries(GROUPS) : []) {
    for (const [name, share] of Object.entries(PERCENTILES)) views.set(`${name} ${group.toLowerCase()}`, [by, share]);
  }
  const view = (kind, chosen) => {
    const [[key, meaning], [by, share]] = [WAITS[kind], views.get(chosen)];
    const all = new Waits(course[key]);
    return {
      unit: 'seconds', about: sentences(`${meaning}, for the tasks that were submitted at each time.`, remarks[key]),
      lines: by
        ? course[by].map(({name}, line) => new Waits(course[key], by, line).percentile(name, share))
        : Object.entries(PERCENTILES).reverse().map(([name, part]) => all.percentile(name, part)),
    };
  };
  return kinds.length > 0 && {id: 'latency', title: 'Latency percentiles', choices: [['time', kinds], ['lines', [...views.keys()]]], view};
}

function shares(course, remarks, by, member) {
  const figures = new Map([['Dominant share', 'dominant'], ...resourcesOf(course.cluster)]);
  const view = figure => ({
    unit: 'fraction', lines: course[by].map(line => level(line.name, line[figures.get(figure)], course.cluster)),
    about: sentences(figures.get(figure) === 'dominant'
      ? `The largest fraction of the cluster's CPUs, memory or GPUs that each ${member} uses.`
      : `${figure}: the fraction of the cluster that each ${member} uses.`, remarks[by]),
  });
  return {id: `shares-by-${member}`, title: `Shares by ${member}`, choices: [['resource', [...figures.keys()]]], view};
}

// Omits redundant charts: a single line repeats the utilization, and roles with one framework each repeat the frameworks' chart.
function distinctShares(course, remarks) {
  const curves = by => course[by].map(line => line.dominant.bytes).join();
  return [
    course.roles.length > 1 && curves('roles') !== curves('frameworks') && shares(course, remarks, 'roles', 'role'),
    course.frameworks.length > 1 && shares(course, remarks, 'frameworks', 'framework'),
  ];
}

function jobs({cluster, jobWaiting, recorded}, remarks) {
  if (!cluster.jobsWaiting) return [];
  const waits = new Waits(jobWaiting);
  return [
    {id: 'job-queue', title: 'Jobs that wait and run', view: () => ({
      unit: 'number', about: 'Each job counts once, however many CPUs it has.',
      lines: [level('Running', cluster.jobsRunning, cluster), level('Waiting', cluster.jobsWaiting, cluster),
        ...recordedLevel('Waiting', recorded, 'waiting')],
    })},
    jobWaiting.lengths.length > 0 && {id: 'job-waits', title: 'Wait of jobs', view: () => ({
      unit: 'seconds', about: sentences('From submission to start, for the jobs that were submitted at each time.', remarks.jobWaiting),
      lines: [waits.percentile('Median', 0.5), waits.percentile('Longest', 1),
        ...recorded ? [new Waits(recorded.waits).percentile('Median, recorded', 0.5)] : []],
    })},
  ];
}

function counts({cluster}) {
  const agentsChange = numbersOf(cluster.agentsUp).some((up, _, all) => up !== all[0]);
  const chart = (id, title, about, column) =>
    ({id, title, view: () => ({unit: 'number', about, lines: [level(inTerms(title), column, cluster)]})});
  return [
    !cluster.onlyJobs &&
      chart('running', 'Running tasks', 'Tasks that run on agents, also those that their framework has given up.', cluster.running),
    agentsChange && chart('agents-up', 'Agents up', 'Agents whose process runs, also those that are cut off.', cluster.agentsUp),
  ];
}

function chartInTerms(chart) {
  const view = (...chosen) => {
    const shown = chart.view(...chosen);
    return {...shown, about: inTerms(shown.about)};
  };
  return {...chart, title: inTerms(chart.title), view};
}

export function courseCharts(axis, course, remarks) {
  const tasks = course.cluster.onlyJobs ? [] : [queue(course, remarks), latency(course, remarks)];
  return [
    ...jobs(course, remarks), utilization(course), cards(course), ...tasks, ...distinctShares(course, remarks), ...counts(course),
  ].filter(Boolean).map(chart => new LineChart(axis, chartInTerms(chart)).node);
}
