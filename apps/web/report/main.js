// A report: one file with these scripts and the data that they show. planning/report writes it.
import {figurePage} from './figures/page.js';
import {showFrame} from './parts/frame.js';
import {comparisonPage} from './run/comparison.js';
import {runPage} from './run/page.js';

const PAGES = {figures: figurePage, run: runPage, comparison: comparisonPage};

const data = JSON.parse(document.getElementById('data').textContent);
showFrame(data.page, () => PAGES[data.kind](data));
