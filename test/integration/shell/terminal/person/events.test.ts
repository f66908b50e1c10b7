/** The prompt, the announcements above it and `watch`, on running daemons. */
import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Element } from '../../../../../cib/xml/element.js';
import { openLive } from '../../../../../lib/clients/cib/live.js';
import { DaemonProcess } from '../../../../daemon/cib/process.js';
import { CRM } from '../../../../harness/crm.js';
import { CONFIGURE, ctrl, ENTER, type Person, PROMPT, SIZES, scene } from './person.js';

/** Another user's `crm`, without a terminal. */
function otherUser({ home }: Person, env: Readonly<Record<string, string>>) {
  const [program, ...args] = CRM;
  const whole = { PATH: process.env['PATH'], HOME: home, OCF_ROOT: join(home, 'ocf'), ...env };
  return (line: string) => promisify(execFile)(program, [...args, ...line.split(' ')], { env: whole });
}

for (const size of SIZES) {
  scene(`the prompt follows the cluster at ${size.columns}x${size.rows}`, async (t, person) => {
    const directory = join(person.home, 'd');
    mkdirSync(directory);
    const daemon = await DaemonProcess.start(directory);
    t.teardown(() => daemon.kill('SIGTERM'));
    const env = { CIB_file: '', METRONOME_DIR: directory };
    const other = otherUser(person, env);
    const terminal = await person.begin({ ...size, env });
    await terminal.dialogue(
      [`configure${ENTER}`, CONFIGURE],
      [`property stonith-enabled=false${ENTER}`, /\n\[1 staged\] crm.*# $/],
      [`primitive a Thing ip=0${ENTER}`, /\n\[2 staged\] crm.*# $/],
      [`set a.ip 1${ENTER}`, /ip 1\n\[2 staged\] crm.*# $/],
      [`primitive b Thing ip=2${ENTER}`, CONFIGURE],
      [`group g a b${ENTER}`, CONFIGURE],
      [`commit confirm 5${ENTER}`, /\n\[rollback in [45]:\d\d\] crm.*# $/],
      [`set a.ip 3${ENTER}`, /\n\[1 staged, rollback in [45]:\d\d\] crm.*# $/],
      ['show a', /# show a$/],
    );
    await other('cib confirm');
    await terminal.shows(/^\[1 staged\] crm.*# show a$/);
    await other('configure set b.ip 4');
    await other('configure set a.ip 5');
    await terminal.shows(/^\d\d:\d\d:\d\d NOTICE: \S+ \(crm\) changed a, which you have staged$/m);
    await terminal.shows(
      /NOTICE: the staged edits conflict.*mine is 3, theirs is 5.*\n\[1 staged, conflict\].*# show a$/s,
    );
    // The change of b came before the conflict, so the session has it.
    await terminal.dialogue([`${ctrl('u')}set b.ip 6${ENTER}`, /\n\[2 staged, conflict\].*# $/]);
    await terminal.dialogue([`commit mine${ENTER}`, /\ncrm.*# $/]);
    t.equal(terminal.everything.match(/NOTICE/g)?.length, 2, 'neither other objects nor its own commits');

    await terminal.dialogue(
      [`property maintenance-mode=true${ENTER}`, CONFIGURE],
      [`commit confirm 0.02${ENTER}`, /rolled back in/],
    );
    await terminal.shows(/NOTICE: commit [\d.]+ by \S+ was not confirmed, and was rolled back\ncrm.*# $/);
    t.match(terminal.raw, /\[rollback in 0:0\d, maintenance mode\]/);

    await terminal.dialogue(
      [`watch delete a${ENTER}`, /only reports\n.*# $/],
      [`watch show a${ENTER}`, /q quits.*ip=3 .*Promoted$/s],
    );
    await other('configure set a.ip 7');
    await terminal.shows(/q quits.*ip=7 .*Promoted$/s);
    await terminal.dialogue(['q', /ip=7 .*Promoted\ncrm.*# $/s]);
    t.equal(terminal.everything.match(/q quits/g)?.length, 1, 'it is redrawn in place');
    await terminal.dialogue(
      [`watch show | seq 99${ENTER}`, /\nlines 1-\d+ of 99 .*$/],
      ['G', /\n99\nlines/],
      [`/q${ENTER}`, 'not found'],
      [`/42${ENTER}`, /seq 99\n42\n/],
    );
    t.match(terminal.drawn.slice(0, 2).join('\n'), 'q quits', 'long output is cut to the screen');
    await terminal.dialogue([ctrl('c'), CONFIGURE], [`cib new s${ENTER}`, /\n\[shadow\] crm\(s\/.*# $/]);

    const client = await openLive(env, 'pacemaker-controld');
    await client.call({ operation: 'modify', input: new Element('cib', { 'have-quorum': '0' }) });
    await client.close();
    await terminal.shows(/\n\[shadow, no quorum\] crm.*# $/);
    await daemon.kill('SIGTERM');
    await terminal.shows(/\n\[shadow, disconnected\] crm.*# $/);
  });
}

scene('a fencing is announced', async (t, person) => {
  const env = { CIB_file: '', OCF_ROOT: '', METRONOME_LAB: join(person.home, 'lab') };
  const other = otherUser(person, env);
  try {
    await other('lab up 3');
    await other('lab sh node1 crm configure primitive power stonith:fence_lab');
    const terminal = await person.begin({ env, args: ['lab', 'sh', 'node1', 'crm'] });
    await terminal.dialogue([`ls${ENTER}`, PROMPT], ['stat', /# stat$/]);
    await other('lab sh node2 crm -F node fence node3');
    t.match(await terminal.shows(/NOTICE.*\n.*# stat$/), /^[\d:]+ NOTICE: node3 was fenced \(reboot\) by node\d\n/);
  } finally {
    await other('lab down --delete');
  }
});
