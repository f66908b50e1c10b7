import { CONFIGURE, ctrl, ENTER, ESC, PROMPT, scene, TAB } from './person.js';

scene('a dumb terminal gets editing, menus and watch without escape sequences', async (t, person) => {
  const terminal = await person.begin({ env: { TERM: 'dumb', LANG: 'C' } });
  await terminal.dialogue(
    ['cnfigurxx\u007f\u007fe', /# cnfigure *$/],
    [`${ctrl('a')}${ctrl('f')}o`, /# configure *$/],
    [ENTER, CONFIGURE],
    [`re${TAB}`, /refresh[\s\S]*rename[\s\S]*configure# re$/],
    [`${ctrl('u')}watch status${ENTER}`, 'q quits'],
    ['q', CONFIGURE],
    [`up${ENTER}`, PROMPT],
  );
  t.notOk(terminal.raw.includes(ESC));
  t.notMatch(terminal.raw, /\P{ASCII}/u);
});

scene('XON and XOFF remain flow control', async (t, person) => {
  const terminal = await person.begin();
  await terminal.dialogue([`${ctrl('r')}${ctrl('s')}`, /./], [`${ctrl('q')}zzz`, /zzz/]);
  t.match(terminal.shown, /search/, 'Ctrl-Q, as a key, would have ended the search');
});
