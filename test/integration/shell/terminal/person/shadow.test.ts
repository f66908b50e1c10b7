import { writeFileSync } from 'node:fs';
import { CONFIGURE, ENTER, scene, TAB } from './person.js';

const IN_COPY = /crm\(s\/[^)]+\)# $/;

scene('conflicts are resolved one by one, or the commit is aborted', async (t, person) => {
  const terminal = await person.begin({ columns: 160, rows: 50 });
  await terminal.dialogue(
    [`cib new s${ENTER}`, IN_COPY],
    [`configure xpath set //nvpair[@name='rack'] value=5${ENTER}`, /1 match.*# $/s],
    [`configure xpath set //op timeout=30s${ENTER}`, /1 match.*# $/s],
  );
  const theirs = person.saved.replace('value="4"', 'value="6"').replace('timeout="20s"', 'timeout="40s"');
  writeFileSync(person.cib, theirs);
  await terminal.dialogue(
    [`cib list${ENTER}`, /NAME +AGE +AHEAD +BEHIND +NOTE\ns +\d+[sm] +2 +2 +in use.*# $/s],
    [`cib diff${ENTER}`, /~ primitive vip\n.*timeout=40s\n +\+.*timeout=30s.*# $/s],
    [`cib commit${ENTER}`, /node alpha: .*mine is 5, theirs is 6\n.*Keep .*\? $/s],
    [`m${ENTER}`, /primitive vip: .*\nKeep .*\? $/s],
    [`a${ENTER}`, /nothing was changed/],
  );
  t.equal(person.saved, theirs);
  const single = person.start({ args: ['cib', 'commit', 's'], columns: 160 });
  await single.shows(/node alpha: .*\nKeep .*\? $/s);
  await single.dialogue([`mine${ENTER}`, /primitive vip: .*\nKeep .*\? $/s], [`t${ENTER}`, /committed 's'/]);
  t.match(person.saved, /name="rack" value="5".*timeout="40s"/s);
});

scene('Tab completes inside an XPath expression', async (t, person) => {
  const terminal = await person.begin({ columns: 160 });
  await terminal.dialogue(
    [`configure${ENTER}`, CONFIGURE],
    [`xpath set //pri${TAB}`, /\/\/primitive$/],
    [`[@i${TAB}`, /\[@id$/],
    [`='v${TAB}`, /\[@id='vip'\]$/],
    [`//op t${TAB}`, / timeout=$/],
    [`60s${ENTER}`, /1 match.*# $/s],
    [`commit${ENTER}`, /commit\n.*# $/s],
  );
  t.match(person.saved, 'timeout="60s"');
});
