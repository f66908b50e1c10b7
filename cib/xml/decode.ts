import { CibError } from '../result/error.js';

const DECLARED = /^<\?xml[^>]*?\sencoding\s*=\s*["']([A-Za-z][A-Za-z0-9._-]*)["']/;

/**
 * Decodes UTF-8, or the encoding of a byte order mark or XML declaration. Invalid bytes are an error, because replacing
 * them would corrupt the configuration.
 * @throws CibError `EILSEQ` with the line
 */
export function decodeText(bytes: Uint8Array, encoding = encodingOf(bytes)): string {
  const decoder = decoderOf(encoding);
  try {
    return decoder.decode(bytes);
  } catch {
    throw new CibError('EILSEQ', `the text is not valid ${encoding.toUpperCase()}`, {
      line: firstInvalidLine(bytes, decoder),
    });
  }
}

/** Detects the encoding from the first bytes (XML 1.0, appendix F). */
export function encodingOf(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first === 0x3c && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second === 0x3c)) return 'utf-16be';
  if (first !== 0x3c || second !== 0x3f) return 'utf-8';
  const [, declared = 'utf-8'] = DECLARED.exec(String.fromCharCode(...bytes.subarray(0, 200))) ?? [];
  // A declaration that is readable as ASCII cannot be in UTF-16.
  return /^(?:utf-?16|ucs-?2|iso-10646-ucs-2)/i.test(declared) ? 'utf-8' : declared;
}

function decoderOf(encoding: string): TextDecoder {
  try {
    return new TextDecoder(encoding, { fatal: true });
  } catch {
    throw new CibError('EILSEQ', `unknown encoding ${encoding}`, { line: 1 });
  }
}

/** The first line that cannot be decoded; the last one if it is cut off. */
function firstInvalidLine(bytes: Uint8Array, decoder: TextDecoder): number {
  // In UTF-16 a newline is not one byte, so the bytes cannot be split at it.
  if (decoder.encoding.startsWith('utf-16'))
    return new TextDecoder(decoder.encoding)
      .decode(bytes)
      .replace(/\ufffd.*/s, '')
      .split('\n').length;
  let line = 1;
  for (let start = 0; ; line++) {
    const end = bytes.indexOf(0x0a, start);
    if (end < 0) return line;
    try {
      decoder.decode(bytes.subarray(start, end));
    } catch {
      return line;
    }
    start = end + 1;
  }
}
