// Reads the numbers of cli/html/page_column.hpp, each column when it is first needed.

const decoded = new WeakMap();

export function numbersOf(column) {
  if (!decoded.has(column)) decoded.set(column, decode(column));
  return decoded.get(column);
}

// Without bit operations, as these have only 32 bits.
function decode({length, scale, bytes}) {
  const text = atob(bytes);
  const numbers = new Float64Array(length);
  let at = 0;
  const next = () => {
    let word = 0;
    for (let factor = 1, byte = 128; byte >= 128; factor *= 128) {
      byte = text.charCodeAt(at++);
      word += factor * (byte & 127);
    }
    return word;
  };
  for (let index = 0, level = 0; index < length;) {
    const word = next();
    level += word % 2 === 0 ? word / 2 : -(word + 1) / 2;
    const end = index + 1 + (word === 0 ? next() : 0);
    while (index < end) numbers[index++] = level / scale;
  }
  return numbers;
}
