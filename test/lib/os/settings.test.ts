import { readdirSync } from 'node:fs';
import t from 'tap';
import { LOG_LEVELS, withSyslog } from '../../../lib/os/logging/log.js';
import { logsWritten } from '../../../lib/os/logging/output.js';
import { logFacility, openNodeLog, readDaemonSettings } from '../../../lib/os/settings.js';

const FACILITIES = [
  [{}, 'daemon'],
  [{ PCMK_logfacility: 'local3' }, 'local3'],
  [{ PCMK_logfacility: 'none' }, undefined],
  [{ METRONOME_DIR: '/lab/node1' }, undefined],
] as const;

t.test('real nodes log to syslog by default', async (t) => {
  for (const [env, facility] of FACILITIES) t.equal(logFacility(env), facility, JSON.stringify(env));
});

const PRIORITIES = [
  [undefined, ['crit', 'error', 'warning', 'notice']],
  ['error', ['crit', 'error']],
  ['emerg', []],
] as const;

t.test('syslog gets messages above its threshold, one line each', async (t) => {
  for (const [priority, levels] of PRIORITIES) {
    const lines: string[] = [];
    const log = withSyslog(
      () => {},
      (_, text) => lines.push(text),
      priority,
    );
    for (const level of LOG_LEVELS) log(level, 'a\nb\u001b');
    t.same(
      lines,
      levels.map((level) => ` ${level}: a b?`),
      `${priority}`,
    );
  }
});

t.test('without a detail log, events are still written', async (t) => {
  const folder = t.testdir();
  openNodeLog('a-daemon', { METRONOME_DIR: folder, PCMK_logfile: 'none' }, () => 0).log('error', 'trouble');
  await logsWritten();
  t.same(readdirSync(`${folder}/log`), ['events.jsonl']);
});

t.test('a port out of range is a usage error', async (t) => {
  const env = { METRONOME_DIR: t.testdir() };
  t.same(
    readDaemonSettings('d', ['-p', '65536'], env, () => 0),
    { text: 'd: invalid port 65536\n', status: 64 },
  );
});
