// The records of a stream. Each is JSON, and follows a line with its size in bytes.

const NEWLINE = 10;

// `received` is called for all bytes, also those in the middle of a long record.
export async function* records(stream, received) {
  const reader = stream.getReader();
  const decoder = new TextDecoder();
  let digits = '';
  let record = null;
  let filled = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    received();
    const bytes = part.value;
    let at = 0;
    while (at < bytes.length) {
      if (record) {
        const piece = bytes.subarray(at, at + record.length - filled);
        record.set(piece, filled);
        filled += piece.length;
        at += piece.length;
        if (filled < record.length) break;
        yield JSON.parse(decoder.decode(record));
        record = null;
      } else if (bytes[at++] === NEWLINE) {
        [record, filled, digits] = [new Uint8Array(Number(digits)), 0, ''];
      } else {
        digits += String.fromCharCode(bytes[at - 1]);
      }
    }
  }
}
