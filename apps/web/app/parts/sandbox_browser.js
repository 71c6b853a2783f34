// The sandbox of a task: one of its files as a live log, and the files of one of its folders.
import {element, fill} from '../common/dom.js';
import {bytes, time} from '../common/format.js';
import {repeat} from '../data/repeat.js';
import {baseName, Sandbox} from '../data/sandbox.js';
import {Table} from '../common/table.js';
import {Log} from './log.js';
import {notice, stack} from './widgets.js';

const LISTING_PAUSE_MS = 3000;
const PARENT = {name: '..', mode: 'd', size: 0, mtime: 0, uid: ''};

const parentOf = path => path.slice(0, Math.max(0, path.lastIndexOf('/')));

// The `file` and the `folder` are parameters of the address, so that a link to them can be shared.
export function sandboxBrowser(task, parameters, signal) {
  const file = parameters.get('file') || 'stdout';
  const folder = parameters.get('folder') || '';
  const addressOf = changes => `${location.hash.split('?')[0]}?${new URLSearchParams({folder, file, ...changes})}`;
  const pathOf = entry => entry === PARENT ? parentOf(folder) : [folder, entry.name].filter(Boolean).join('/');

  function entryLink(entry) {
    if (entry.mode.startsWith('l')) return entry.name; // Agents follow no links.
    const isFolder = entry.mode.startsWith('d');
    return element('a', {href: addressOf({[isFolder ? 'folder' : 'file']: pathOf(entry)})}, isFolder ? `${entry.name}/` : entry.name);
  }

  const files = new Table({title: `Files in /${folder}`, key: entry => entry.name, empty: 'No files.', columns: [
    {title: 'Name', value: entry => entry.name, cell: entryLink},
    {title: 'Size', number: true, value: entry => entry.size, cell: entry => entry.mode.startsWith('-') && bytes(entry.size)},
    {title: 'Owner', minor: true, value: entry => entry.uid},
    {title: 'Mode', minor: true, cell: entry => entry !== PARENT && entry.mode},
    {title: 'Changed', number: true, minor: true, value: entry => entry.mtime, cell: entry => time(entry.mtime)},
  ]});
  const choices = element('div', {class: 'row'}, element('h2', {}, file),
    ['stdout', 'stderr'].filter(name => name !== file).map(name => element('a', {class: 'button', href: addressOf({file: name})}, name)));
  const output = element('section', {class: 'card stack'}, choices);
  const problem = notice('warn');
  output.hidden = files.node.hidden = true;

  let log = null;
  repeat(signal, LISTING_PAUSE_MS, async () => {
    try {
      const sandbox = log ? log.sandbox : await Sandbox.of(task);
      files.show([...folder ? [PARENT] : [], ...await sandbox.list(folder)]);
      fill(problem);
      if (log) return;
      log = new Log(sandbox, file, signal);
      choices.append(element('a', {class: 'button', href: sandbox.downloadAddress(file), download: baseName(file)}, 'Download'));
      output.append(...log.nodes);
      output.hidden = files.node.hidden = false;
    } catch (error) {
      fill(problem, `The sandbox cannot be read: ${error.message}`);
    }
  });
  return stack(problem, output, files.node);
}
