import { execFileSync } from 'node:child_process';
import t from 'tap';
import type { Section } from '../../../../lib/status/view.js';
import { helpText, press, screenOf } from '../../../../tools/crm_mon/keys.js';
import { DEBOUNCE_MS, Refresh } from '../../../../tools/crm_mon/refresh.js';
import { fitToScreen } from '../../../../tools/crm_mon/screen.js';
import type { DisplayOptions } from '../../../../tools/crm_mon/status.js';

const choice = (...sections: Section[]): DisplayOptions => ({
  sections: new Set(sections),
  show: { pending: true },
  banPrefix: undefined,
});

t.test('keys', (t) => {
  const base = screenOf(choice('nodes', 'dc', 'fencing-failed'));
  const cases: readonly (readonly [string, readonly Section[], object])[] = [
    ['c', ['nodes', 'dc', 'fencing-failed', 'tickets'], {}],
    ['cc', ['nodes', 'dc', 'fencing-failed'], {}],
    ['o', ['nodes', 'dc', 'fencing-failed', 'operations'], {}],
    ['t', ['nodes', 'dc', 'fencing-failed', 'operations'], { timing: true }],
    ['to', ['nodes', 'dc', 'fencing-failed'], { timing: false }],
    ['n', ['nodes', 'dc', 'fencing-failed'], { byNode: true }],
    ['R', ['nodes', 'dc', 'fencing-failed'], { cloneDetail: true, nodeId: true, implicit: true }],
    ['RR', ['nodes', 'dc', 'fencing-failed'], { cloneDetail: false, nodeId: false }],
    ['D', ['nodes', 'fencing-failed'], {}],
    ['DD', ['nodes', 'fencing-failed', 'stack', 'dc', 'times', 'counts', 'maint-mode'], {}],
    ['m', ['nodes', 'dc', 'fencing-failed', 'fencing-pending', 'fencing-succeeded'], {}],
    ['mmm', ['nodes', 'dc'], {}],
    ['z', ['nodes', 'dc', 'fencing-failed'], {}],
  ];
  for (const [keys, sections, show] of cases) {
    const screen = [...keys].reduce((before, key) => press(key, before), base);
    t.same([...screen.sections], sections, keys);
    t.match(screen.show, show, keys);
  }
  t.end();
});

t.test('the key help', (t) => {
  const help = press('?', screenOf(choice('nodes')));
  t.equal(help.help, true);
  t.equal(press('r', help).help, true, 'it stays while something is changed');
  t.match(helpText(press('r', help)), /^\* r: \tShow inactive resources too$/m);
  t.match(helpText(help), /^ {2}r: /m);
  t.equal(press(' ', help).help, false, 'any other key goes back');
  t.end();
});

t.test('refreshes are debounced', (t) => {
  const refresh = new Refresh(5000);
  t.equal(refresh.changed(0), 0, 'at once, if it never was');
  refresh.refreshed(0);
  t.equal(refresh.changed(100), DEBOUNCE_MS, 'others may follow');
  for (let i = 0; i < 8; i++) refresh.changed(100);
  t.equal(refresh.changed(100), 0, 'there were many');
  refresh.refreshed(100);
  t.equal(refresh.changed(5101), 0, 'it is long ago');
  t.end();
});

t.test('text is truncated to the screen', (t) => {
  t.same(fitToScreen('abcdef\ng\th\ni\n', 2, 4), ['abcd', 'g   ']);
  t.same(fitToScreen('a\tb\n', 5, 80), ['a       b']);
  t.end();
});

t.test('a dumb terminal gets each new screen below the last, without escape sequences', (t) => {
  const script = `const terminal = (await import(process.argv[1])).processTerminal();
    terminal.enter(() => {}, () => {});
    for (const text of ['a\\nb\\n', 'a\\nb\\n', 'c\\n']) terminal.show(text);
    terminal.leave();`;
  const args = ['--input-type=module', '-e', script, import.meta.resolve('../../../../tools/crm_mon/screen.js')];
  const shownOn = (TERM: string): string => execFileSync(process.execPath, args, { env: { TERM }, encoding: 'utf8' });
  t.equal(shownOn('dumb'), 'a\r\nb\r\n\r\nc\r\n\r\n');
  t.match(shownOn('xterm'), '\u001b[H');
  t.end();
});
