/** Who has made a change of the journal: a file, a user's command, or the cluster and its agents. */
import { resolve } from 'node:path';
import type { JournalEntry } from '../../clients/cib/client.js';
import { AGENT_SUFFIX } from '../../clients/cib/protocol.js';
import { rolledBackBy } from '../../clients/cib/trial.js';
import type { Environment } from '../../os/environment.js';
import { hostNameOf } from '../../os/lab.js';

/** The journal limits the length of a note. */
const MAX_PATH_LENGTH = 140;
const MAX_HOST_LENGTH = 64;

export const APPLY_TAG = 'apply';
/** An `apply` that has kept an operator's state, and so has not stored all that its files state. */
export const KEEPING_APPLY_TAG = 'apply-keeping';
const TAG = /#(?:apply|apply-keeping|[0-9a-f-]{28})$/;

/** `NODE:PATH`. Standard input is `-`. */
export function placeOfFile(env: Environment, file: string): string {
  const path =
    file === '-' ? '/dev/stdin' : /^https?:\/\//.test(file) ? file.replace(/\/\/.*@|[?#].*/gs, '/') : resolve(file);
  const end = path.length > MAX_PATH_LENGTH ? `/...${path.slice(-MAX_PATH_LENGTH)}` : path;
  return `${hostNameOf(env).slice(0, MAX_HOST_LENGTH)}:${end.replace(/\p{C}/gu, '?')}`;
}

/** Every pipe has the same place, which therefore identifies no file. */
export const isPipe = (place: string): boolean => /:\/dev\/(?:stdin|fd\/\d+)$/.test(place);

/**
 * The journal's `shadow` for the write of a file.
 * @param tag that of an `apply`, or the id of the file's mark
 */
export const fileNote = (place: string, tag?: string): string => (tag === undefined ? place : `${place}#${tag}`);

export const placeIn = (note: string): string => note.replace(TAG, '');

export const hasTag = ({ shadow }: JournalEntry, tag: string): boolean => shadow?.endsWith(`#${tag}`) === true;

/** Also by a release that wrote no note. */
export const isApply = (entry: JournalEntry): boolean =>
  hasTag(entry, APPLY_TAG) || hasTag(entry, KEEPING_APPLY_TAG) || /\bconfigure apply /.test(entry.command ?? '');

export const isOfFile = (entry: JournalEntry): boolean =>
  entry.shadow?.includes('/') === true || isApply(entry) || /\bconfigure load /.test(entry.command ?? '');

const CLUSTER_CLIENT = /^(?:cluster$|rollback$|pacemaker|metronome-)/;

/** Pacemaker's archive has no command lines, and so cannot tell a user from an agent or a file. */
export const isOfUser = (entry: JournalEntry): boolean =>
  entry.command !== undefined &&
  !entry.command.includes(AGENT_SUFFIX) &&
  !CLUSTER_CLIENT.test(entry.client) &&
  rolledBackBy(entry) === undefined;
