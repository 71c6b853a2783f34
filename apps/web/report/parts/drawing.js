// Draws a chart when it is in view and out of date, at most once in a frame.

const charts = new Map();
let requested = false;

const inView = new IntersectionObserver(entries => {
  for (const {target, isIntersecting} of entries) charts.get(target).visible = isIntersecting;
  drawVisible();
}, {rootMargin: '20px'});

const resized = new ResizeObserver(entries => {
  for (const {target} of entries) if (charts.get(target).width !== target.clientWidth) invalidate(target);
});

// `draw` gets the width of the node. Returns the function to call when the chart must be drawn again.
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
  drawNow([...charts]);
}

function invalidate(node) {
  charts.get(node).stale = true;
  if (!requested) requestAnimationFrame(drawVisible);
  requested = true;
}

function drawVisible() {
  requested = false;
  drawNow([...charts].filter(([, {visible, stale}]) => visible && stale));
}

// Measures all charts before drawing any, because each measurement after a change forces a new page layout.
function drawNow(some) {
  for (const [node, chart] of some) chart.width = node.clientWidth;
  for (const [node, chart] of some.filter(([, {width}]) => width > 0)) {
    chart.stale = false;
    chart.draw(chart.width);
    node.dataset.drawn = '';
  }
}
