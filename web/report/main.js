// A report: one file with these scripts and the data that they show. cli/html writes it.
import {figurePage} from './figures/page.js';
import {showFrame} from './parts/frame.js';

const PAGES = {figures: figurePage};

const data = JSON.parse(document.getElementById('data').textContent);
showFrame(data, () => PAGES[data.kind](data));
