/** What the stop of a director removes. The director records it, so that a stop that kills it needs no name server. */

import { rmSync, writeFileSync } from 'node:fs';
import { serviceKey } from '../../lib/ipvs/table.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { tryParseJson } from '../../lib/os/json.js';
import { fits } from '../../lib/shape/check.js';
import { listOf, object, text, type ValueOf } from '../../lib/shape/shape.js';
import type { Configuration } from './configuration/configuration.js';
import type { Instance } from './instance.js';

const CLEANUP = object({
  /** The `serviceKey` of each virtual server. */
  services: listOf(text()),
  /** The instances that `execute` names. */
  others: listOf(text()),
});
export type Cleanup = ValueOf<typeof CLEANUP>;

const fileOf = ({ pidFile }: Instance): string => `${pidFile}.cleanup`;

export const cleanupOf = ({ services, others }: Configuration): Cleanup => ({
  services: services.filter(({ cleanStop }) => cleanStop).map(({ virtual }) => serviceKey(virtual)),
  others,
});

export function recordCleanup(instance: Instance, configuration: Configuration): void {
  writeFileSync(fileOf(instance), JSON.stringify(cleanupOf(configuration)));
}

/** @returns undefined if the record is missing or damaged */
export function recordedCleanup(instance: Instance): Cleanup | undefined {
  const value = tryParseJson(readIfReadable(fileOf(instance)) ?? '');
  return fits(value, CLEANUP) ? value : undefined;
}

export function removeRunFiles(instance: Instance): void {
  for (const file of [fileOf(instance), instance.pidFile]) rmSync(file, { force: true });
}
