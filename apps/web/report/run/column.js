// Reads the numbers of planning/report/page_column.hpp, each column when it is first needed.

const decoded = new WeakMap();

export function numbersOf(column) {
  if (!decoded.has(column)) decoded.set(column, decode(column));
  return decoded.get(column);
}

// Decodes a column without bit shifts, because JavaScript limits them to 32 bits.
function decode({length, scale, bytes}) {
  const text = atob(bytes);
  const numbers = new Float64Array(length);
  let [index, level, word, factor, zeros] = [0, 0, 0, 1, false];
  for (let at = 0; at < text.length; at++) {
    const byte = text.charCodeAt(at);
    word += factor * (byte & 127);
    factor *= 128;
    if (byte >= 128) continue;
    if (zeros) numbers.fill(level / scale, index, index += word);
    else numbers[index++] = (level += word & 1 ? -(word + 1) / 2 : word / 2) / scale;
    zeros = !zeros && word === 0;
    word = 0;
    factor = 1;
  }
  return numbers;
}
