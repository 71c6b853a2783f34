// The page never loads all tasks. A view follows only the first tasks that match its choice.
import {page} from './api.js';
import {taskOf} from './records.js';

const LISTED_MAX = 1000;
const SEARCH_MAX = 64; // Characters, each of up to four bytes.

// `choice`: parameters of the page /tasks, or a function that returns them, or nothing if they are not known yet.
// In the result `all` is null until the first answer, and `more` says whether the master has more than these.
export function followTasks({connection, signal}, choice, limit = LISTED_MAX) {
  const tasks = {all: null, more: false, limit};
  let words = '';
  let complete = true; // True if all tasks were loaded without a search, so the table's own filter is enough.
  const ask = async options => {
    const parameters = typeof choice === 'function' ? choice() : choice;
    const search = complete ? '' : words;
    return parameters && {search, ...await page('tasks', {...parameters, limit: limit + 1, details: true, ...search && {search}}, options)};
  };
  tasks.refresh = connection.follow(signal, ask, answer => {
    if (!answer) return;
    // A task can appear twice if it ended while the master was writing the answer.
    tasks.all = [...new Map(answer.tasks.slice(0, limit).map(taskOf).reverse().map(task => [task.key, task])).values()].reverse();
    tasks.more = answer.tasks.length > limit;
    if (answer.search) return;
    complete = !tasks.more;
    if (words && !complete) tasks.refresh();
  });
  tasks.search = text => {
    words = [...text.trim()].slice(0, SEARCH_MAX).join('');
    if (!complete) tasks.refresh();
  };
  return tasks;
}
