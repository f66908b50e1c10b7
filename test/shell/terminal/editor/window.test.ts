import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import xterm from '@xterm/headless';
import t from 'tap';
import { Editor } from '../../../../shell/terminal/editor/editor.js';

for (const filler of ['x', '語']) {
  t.test(`a line of ${filler} that is taller than the terminal follows the cursor`, async (t) => {
    const screen = new xterm.Terminal({ cols: 60, rows: 12, allowProposedApi: true });
    const input = new PassThrough();
    const output = Object.assign(new PassThrough(), { columns: 60, rows: 12 });
    output.on('data', (chunk) => screen.write(chunk));
    const editor = new Editor(input, output, { LANG: 'C.UTF-8' });
    const answer = editor.read('crm# ');
    const atCursorAfter = async (keys: string): Promise<string | undefined> => {
      input.write(keys);
      await setImmediate();
      await new Promise<void>((resolve) => screen.write('', resolve));
      const { active } = screen.buffer;
      t.equal(active.baseY, 0, 'nothing has scrolled off');
      return active.getLine(active.cursorY)?.getCell(active.cursorX)?.getChars();
    };
    const text = `A${filler.repeat(860)}Z`;
    t.equal(await atCursorAfter(`\u001b[200~${text}\u001b[201~\u0002`), 'Z');
    t.equal(await atCursorAfter('\u0001'), 'A');
    input.write('\r');
    t.same(await answer, { line: text });
    editor.close();
  });
}
