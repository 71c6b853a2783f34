// Repeats work periodically while the page is visible.

export const sleep = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

export async function whenVisible() {
  while (document.hidden) await new Promise(resolve => document.addEventListener('visibilitychange', resolve, {once: true}));
}

// `pause` is the time between two runs in milliseconds, or a function that returns it. `work` must not throw.
export async function repeat(signal, pause, work) {
  while (!signal.aborted) {
    await work();
    await sleep(typeof pause === 'function' ? pause() : pause);
    await whenVisible();
  }
}
