import t from 'tap';
import { decodeText } from '../../../cib/xml/decode.js';

const bytes = (...parts: (string | number[])[]): Uint8Array =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part))));
const declared = (encoding: string): string => `<?xml version="1.0" encoding="${encoding}"?>`;
const utf16 = (text: string): Uint8Array => Buffer.from(text, 'utf16le');

const TEXTS: [what: string, input: Uint8Array, text: string][] = [
  ['UTF-8', bytes('<a b="café"/>'), '<a b="café"/>'],
  ['its mark is no text', bytes([0xef, 0xbb, 0xbf], '<a/>'), '<a/>'],
  ['Latin-1', bytes(declared('ISO-8859-1'), '<a b="caf', [0xe9], '"/>'), `${declared('ISO-8859-1')}<a b="café"/>`],
  ['Latin-9', bytes(declared('iso-8859-15'), [0xa4]), `${declared('iso-8859-15')}€`],
  ['Japanese', bytes(declared('EUC-JP'), [0xa4, 0xa2]), `${declared('EUC-JP')}あ`],
  [
    'single quotes',
    bytes("<?xml version='1.0' encoding='latin1' ?>", [0xe9]),
    "<?xml version='1.0' encoding='latin1' ?>é",
  ],
  ['UTF-16 with its mark', utf16('\ufeff<a b="é"/>'), '<a b="é"/>'],
  ['UTF-16 without', utf16('<a b="é"/>'), '<a b="é"/>'],
  ['UTF-16, big-endian', Buffer.from(utf16('\ufeff<a b="é"/>')).swap16(), '<a b="é"/>'],
  ['converted, and the declaration left', bytes(declared('UTF-16'), 'é'), `${declared('UTF-16')}é`],
  ['nothing', bytes(''), ''],
];

for (const [what, input, text] of TEXTS) {
  t.test(what, async (t) => {
    t.equal(decodeText(input), text);
  });
}

const REFUSED: [what: string, input: Uint8Array, message: RegExp, line: number][] = [
  ['Latin-1 undeclared', bytes('<a>\n<b c="caf', [0xe9], '"/>\n</a>'), /^the text is not valid UTF-8$/, 2],
  ['cut off', bytes('<a>\n', [0xc3]), /UTF-8/, 2],
  ['not what it declares', bytes(declared('EUC-JP'), '\n\n', [0xff]), /not valid EUC-JP/, 3],
  ['declared and unknown', bytes(declared('EBCDIC-XY'), '<a/>'), /unknown encoding EBCDIC-XY/, 1],
];

for (const [what, input, message, line] of REFUSED) {
  t.test(what, async (t) => {
    t.throws(() => decodeText(input), { code: 'EILSEQ', message, place: { line } });
  });
}

t.test('invalid UTF-16 is reported with its line', async (t) => {
  t.throws(() => decodeText(Buffer.from('\ufeff<a>\n\n\n\ud800x\n</a>', 'utf16le')), {
    message: 'the text is not valid UTF-16LE',
    place: { line: 4 },
  });
});
