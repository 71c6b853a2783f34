// Shows the end of a sandbox file, and follows the file as it grows.
import {element, fill} from '../common/dom.js';
import {repeat} from '../data/repeat.js';
import {notice} from './widgets.js';

const TAIL_BYTES = 64 * 1024;
const BEHIND_MAX_BYTES = 512 * 1024; // A task can write faster than the page reads.
const KEPT_MAX_CHARACTERS = 512 * 1024;
const PAUSE_MS = 500;
const PAUSE_AFTER_ERROR_MS = 3000;
// eslint-disable-next-line no-control-regex
const TERMINAL_CODES = /\x1b\[[0-9;?]*[A-Za-z]/g;

export class Log {
  constructor(sandbox, file, signal) {
    Object.assign(this, {sandbox, file, offset: -1, kept: 0, pause: PAUSE_MS, decoder: new TextDecoder()});
    this.text = element('pre', {class: 'log', tabindex: 0, role: 'log', 'aria-label': file});
    this.problem = notice();
    this.nodes = [this.problem, this.text];
    repeat(signal, () => this.pause, () => this.read().then(() => fill(this.problem), error => {
      this.pause = PAUSE_AFTER_ERROR_MS;
      fill(this.problem, error.message);
    }));
  }

  async read() {
    if (this.offset < 0 || this.pause === 0) await this.catchUp();
    const {offset, bytes} = await this.sandbox.read(this.file, this.offset);
    if (offset !== this.offset) this.mark(offset > this.offset ? 'Earlier output was removed' : 'The file was emptied');
    // If the file has shrunk, it holds only new output, which begins before the old offset.
    this.offset = offset < this.offset ? -1 : offset + bytes.length;
    this.append(this.decoder.decode(bytes, {stream: true}).replace(TERMINAL_CODES, ''));
    this.pause = bytes.length >= TAIL_BYTES ? 0 : PAUSE_MS;
  }

  async catchUp() {
    const end = (await this.sandbox.read(this.file, -1)).offset;
    if (this.offset >= 0 && end - this.offset <= BEHIND_MAX_BYTES) return;
    this.offset = Math.max(0, end - TAIL_BYTES);
    if (this.offset > 0) this.mark('Earlier output is left out; the download has it');
  }

  mark(text) {
    this.append(`${this.kept > 0 ? '\n' : ''}[${text}]\n`);
  }

  // Appends the text, and scrolls down only if the user is already at the end.
  append(text) {
    if (text === '') return;
    const follows = this.text.scrollHeight - this.text.scrollTop - this.text.clientHeight < 20;
    this.text.append(text);
    this.kept += text.length;
    while (this.kept > KEPT_MAX_CHARACTERS) {
      this.kept -= this.text.firstChild.length;
      this.text.firstChild.remove();
    }
    if (follows) this.text.scrollTop = this.text.scrollHeight;
  }
}
