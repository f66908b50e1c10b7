/** A CIB manager with its journal, which the front ends of this process reach as the live cluster. */
import type { Test } from 'tap';
import { CibError } from '../../cib/result/error.js';
import { parseXml } from '../../cib/xml/parse.js';
import { inProcessDaemons } from '../../lib/clients/in-process.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { rollBackOverdue } from '../../lib/outcome/abandoned-lease.js';
import { CibManager } from '../laws/promises/cluster/cib-manager.js';

export interface ServedCib {
  /** Lets the cluster roll back a trial whose time is over. */
  expire(): Promise<void>;
}

/** @param commandLine the one that the journal records */
export async function serveCib(
  t: Pick<Test, 'teardown'>,
  cib: string,
  now = Date.now,
  commandLine = (): string => 'crm',
): Promise<ServedCib> {
  let settle = (_rollback: Promise<unknown>): void => {};
  const context = { ...localDaemons({}, 'rollback'), now: () => new Date(now()) };
  const manager: CibManager = await CibManager.start(parseXml(cib), now, async (revision) => {
    const rollback = rollBackOverdue(manager.open('metronome-rollback'), revision, context, true);
    settle(rollback);
    await rollback;
  });
  inProcessDaemons.find = () => ({
    openCib: async (program) => manager.open(program, commandLine()),
    connect: () => Promise.reject(new CibError('ENOTCONN')),
  });
  t.teardown(() => {
    delete inProcessDaemons.find;
  });
  return {
    async expire() {
      await new Promise((resolve) => {
        settle = resolve;
        manager.tick();
      });
    },
  };
}
