// Draws a chart when it is in view and out of date, at most once in a frame.

const charts = new Map();
let requested = false;

const inView = new IntersectionObserver(entries => {
  for (const {target, isIntersecting} of entries) charts.get(target).visible = isIntersecting;
  drawVisible();
}, {rootMargin: '150px'});

const resized = new ResizeObserver(entries => {
  for (const {target} of entries) if (charts.get(target).width !== target.clientWidth) invalidate(target);
});

// Returns the function to call when the chart must be drawn again.
export function drawWhenVisible(node, draw) {
  charts.set(node, {draw, visible: false, stale: true, width: 0});
  inView.observe(node);
  resized.observe(node);
  return () => invalidate(node);
}

export function invalidateAll() {
  for (const node of charts.keys()) invalidate(node);
}

export function drawAll() {
  for (const node of charts.keys()) drawNow(node);
}

function invalidate(node) {
  charts.get(node).stale = true;
  if (!requested) requestAnimationFrame(drawVisible);
  requested = true;
}

function drawVisible() {
  requested = false;
  for (const [node, {visible, stale}] of charts) if (visible && stale) drawNow(node);
}

function drawNow(node) {
  if (node.clientWidth === 0) return;
  Object.assign(charts.get(node), {stale: false, width: node.clientWidth}).draw();
  node.dataset.drawn = '';
}
