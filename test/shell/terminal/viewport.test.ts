import t from 'tap';
import { KeyDecoder } from '../../../shell/terminal/editor/keys.js';
import { Viewport } from '../../../shell/terminal/viewport.js';

const TEXT = Array.from({ length: 100 }, (_, at) => `Row ${at + 1}`).join('\n');

function after(keys: string, text = TEXT): Viewport {
  const viewport = new Viewport(
    () => ({ columns: 80, rows: 24 }),
    (row) => `>${row}`,
  );
  viewport.update(text);
  for (const key of new KeyDecoder().decode(keys)) viewport.press(key);
  return viewport;
}

t.test('keys scroll and search', async (t) => {
  for (const [keys, first, status] of [
    ['k', 'Row 1', 'lines 1-21 of 100'],
    ['jj\u001b[A', 'Row 2', 'lines 2-22'],
    ['\u001b[6~ b', 'Row 22', 'lines 22-42'],
    ['Gjk', 'Row 79', 'lines 79-99'],
    ['Gg/jq', 'Row 1', '/jq'],
    ['/row 5x\u007f\r', '>Row 5', '1 of 11'],
    ['/row 5\rn', '>Row 50', '2 of 11'],
    ['/row 5\rN', '>Row 59', '11 of 11'],
    ['G/row 9\rnn', 'Row 80', '4 of 11'],
    ['j/ROW\r', 'Row 2', 'not found'],
  ] as const) {
    const frame = after(keys).frame();
    t.same([frame[0], frame.length], [first, 22], JSON.stringify(keys));
    t.match(frame.at(-1), status);
  }
});

t.test('q is text only in a search', async (t) => {
  t.same(
    ['', '/'].map((keys) => after(keys).press({ name: 'text', text: 'q' })),
    [false, true],
  );
});

t.test('the position survives a shorter text', async (t) => {
  const viewport = after(' ');
  viewport.update('disconnected\n');
  t.same(viewport.frame(), ['disconnected']);
  viewport.update(TEXT);
  t.equal(viewport.frame()[0], 'Row 22');
});

t.test('a search spans colours and wrapped rows', async (t) => {
  t.match(
    after('/needle\r', `${'x'.repeat(76)}ne\u001b[31medle`)
      .frame()
      .at(-1),
    '/needle: 1 of 1',
  );
});
