// The files of a task, which the master fetches from its agent.
import {page, request, withQuery} from './api.js';

const CHARACTERS_AT_ONCE = 8192;

export const baseName = path => path.slice(path.lastIndexOf('/') + 1);

export class Sandbox {
  static async of(task) {
    const sandbox = new Sandbox(task.agent, `/frameworks/${task.framework}/executors/${task.executor || task.id}/runs/latest`);
    if (task.executor) {
      // Each task of a group has its own folder. Tasks of other executors share one.
      const names = (await sandbox.list('')).map(file => file.name);
      if (names.includes('tasks') && names.includes('containers')) sandbox.root += `/tasks/${task.id}`;
    }
    return sandbox;
  }

  constructor(agent, root) {
    Object.assign(this, {pages: `agents/${encodeURIComponent(agent)}/files`, root});
  }

  // All paths are relative to the sandbox.
  async list(folder) {
    const files = await page(`${this.pages}/browse`, {path: `${this.root}/${folder}`});
    return files.map(file => ({...file, name: baseName(file.path)}));
  }

  downloadAddress(file) {
    return withQuery(`${this.pages}/download`, {path: `${this.root}/${file}`});
  }

  // Returns `bytes` and the `offset` of the first byte. The offset -1 requests the offset of the end of the file.
  async read(file, offset) {
    const response = await request(withQuery(`${this.pages}/read`, {path: `${this.root}/${file}`, offset}));
    // The answer holds the file's raw bytes, which can include half a character, so each byte is read as one character.
    const raw = new Uint8Array(await response.arrayBuffer());
    let text = '';
    for (let at = 0; at < raw.length; at += CHARACTERS_AT_ONCE) text += String.fromCharCode(...raw.subarray(at, at + CHARACTERS_AT_ONCE));
    const part = JSON.parse(text);
    return {offset: part.offset, bytes: Uint8Array.from(part.data, character => character.charCodeAt(0))};
  }
}
