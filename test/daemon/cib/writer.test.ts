import t from 'tap';
import type { Event } from '../../../daemon/cib/effects.js';
import { Writer } from '../../../daemon/cib/writer.js';
import type { Files } from '../../../lib/os/fs/files.js';
import { Disk } from './disk.js';
import { DIRECTORY, randomFrom, Scheduler } from './simulation.js';

const FROZEN = {
  sequence: 0,
  boot: 'boot-1',
  term: 0,
  configurationTerm: 0,
  attributes: ['epoch', '1'],
  document: ['<cib epoch="1">\n', '</cib>\n'],
  status: ['<status/>'],
};
const CHANGE = { sequence: 1, payload: '{}\n<diff/>' };

/** A disk that takes everything but changes. */
const withoutRoom = (files: Files): Files => ({
  ...files,
  async append(path, from) {
    const file = await files.append(path, from);
    const write = async (data: Buffer) => {
      if (data.includes('<diff/>')) throw Object.assign(new Error('no room'), { code: 'ENOSPC' });
      await file.write(data);
    };
    return { ...file, write };
  },
});

t.test('a checkpoint in progress is reported once if the journal fails', async (t) => {
  const scheduler = new Scheduler(randomFrom(1));
  const told: string[] = [];
  const note = (event: Event) =>
    void told.push(event.kind === 'checkpointed' ? `checkpointed: ${event.ok}` : event.kind);
  const options = {
    files: withoutRoom(new Disk().files({ turn: scheduler.turn, failure: () => undefined })),
    directory: DIRECTORY,
    boot: 'boot-1',
    historyBytes: 1e6,
    log: () => {},
    now: () => 0,
    pause: scheduler.turn,
  };
  const writer = new Writer(options, 0, undefined, note, () => {});
  writer.append({ frozen: FROZEN });
  writer.append(CHANGE);
  while (await scheduler.run());
  // Otherwise the next checkpoint would be taken for written when this one is.
  t.same(told, ['failed', 'checkpointed: true']);
});
