// The theme, and the colours of assets/colours.css for code that draws.

export const THEMES = ['auto', 'light', 'dark'];

const SERIES = 4;
const darkSystem = matchMedia('(prefers-color-scheme: dark)');
let chosen = 'auto';

export const theme = () => chosen;
export const colour = name => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
export const seriesColour = index => colour(`series-${index % SERIES + 1}`);

// `auto` follows the system. `changed` is called whenever the colours may have changed.
export function startTheme(changed) {
  const stored = withStorage(storage => storage.getItem('theme'));
  if (THEMES.includes(stored)) chosen = stored;
  apply();
  darkSystem.addEventListener('change', () => {
    apply();
    changed();
  });
}

export function setTheme(name) {
  chosen = name;
  withStorage(storage => storage.setItem('theme', name));
  apply();
}

function apply() {
  const system = darkSystem.matches ? 'dark' : 'light';
  document.documentElement.dataset.theme = chosen === 'auto' ? system : chosen;
}

// Calls `use` with the browser's storage, and tolerates browsers that forbid access to it.
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}
