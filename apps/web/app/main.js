// Starts the page: connects to the master, shows the view of the address, and draws it again when something changes.
import {setTheme, startTheme, theme, THEMES} from './common/colours.js';
import {element, fill} from './common/dom.js';
import {Cluster} from './data/cluster.js';
import {Connection} from './data/connection.js';
import {Explanations} from './data/explanations.js';
import {Namespaces} from './data/namespaces.js';
import {Timeline} from './data/timeline.js';
import {onKey, showKeys} from './parts/keys.js';
import {address, badge} from './parts/widgets.js';
import {routeOf, SECTIONS} from './routes.js';

const DRAW_PAUSE_MIN_MS = 100;
const PAUSE_PER_DRAW_TIME = 3; // Keeps the page responsive when the cluster is busy.

const byId = id => document.getElementById(id);
const main = document.querySelector('main');
const links = SECTIONS.map(section => element('a', {href: address(section.name)}, section.title));
const cluster = new Cluster();
const namespaces = new Namespaces(changed);
const app = {cluster, namespaces, connection: new Connection(cluster, namespaces, changed), explanations: new Explanations(changed),
  timeline: new Timeline(cluster, namespaces)};

let shown = null;
let drawTimer = 0;
let drawAfter = 0;

function changed() {
  if (!drawTimer) drawTimer = setTimeout(draw, drawAfter - performance.now());
}

function draw() {
  clearTimeout(drawTimer);
  drawTimer = 0;
  const begun = performance.now();
  drawFrame();
  if (!cluster.known) return;
  if (!shown || shown.hash !== location.hash) openView();
  app.explanations.begin();
  shown.view.update();
  document.title = `${shown.view.title} - Meseta`;
  const now = performance.now();
  drawAfter = now + Math.max(DRAW_PAUSE_MIN_MS, PAUSE_PER_DRAW_TIME * (now - begun));
}

function drawFrame() {
  const {live} = app.connection;
  const problem = app.connection.trouble();
  fill(byId('connection'), badge(live ? 'live' : problem ? 'offline' : 'connecting'));
  fill(byId('problem'), problem && `${problem}. Trying again.`);
  fill(byId('theme'), `Theme: ${theme()}`);
  byId('problem').hidden = !problem;
  main.classList.toggle('stale', !live);
}

function openView() {
  const {path, section, view, ids, parameters} = routeOf(location.hash);
  const previous = shown;
  if (previous) previous.stop.abort();
  const stop = new AbortController();
  shown = {hash: location.hash, path, stop, view: view({...app, parameters, signal: stop.signal}, ...ids)};
  links.forEach((link, index) => link.ariaCurrent = SECTIONS[index] === section ? 'page' : null);
  main.replaceChildren(shown.view.node);
  if (previous) main.focus({preventScroll: true});
  if (previous && previous.path !== path) scrollTo(0, 0);
}

startTheme(changed);
document.querySelector('nav').append(...links);
byId('skip').addEventListener('click', () => main.focus());
byId('keys').addEventListener('click', showKeys);
byId('theme').addEventListener('click', () => {
  setTheme(THEMES[(THEMES.indexOf(theme()) + 1) % THEMES.length]);
  draw();
});
addEventListener('keydown', onKey);
addEventListener('hashchange', draw);
draw();
app.connection.run();
