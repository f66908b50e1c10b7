/** Looks at the files of the cluster's node. An invalid or inaccessible path counts as absent. */
import { constants } from 'node:fs';
import { clusterNode } from './cluster-node.js';

function attempt<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}

const modeOf = (path: string): number => attempt(() => clusterNode.stat(path))?.mode ?? 0;

export const nodeHas = (path: string): boolean => modeOf(path) !== 0;
export const isNodeDirectory = (path: string): boolean => (modeOf(path) & constants.S_IFMT) === constants.S_IFDIR;
export const isNodeFile = (path: string): boolean => (modeOf(path) & constants.S_IFMT) === constants.S_IFREG;

export function isNodeProgram(path: string): boolean {
  const mode = modeOf(path);
  return (mode & constants.S_IFMT) === constants.S_IFREG && (mode & 0o111) !== 0;
}

/** Sorted. */
export const nodeEntries = (directory: string): string[] => attempt(() => clusterNode.list(directory).sort()) ?? [];

export const nodeText = (file: string): string | undefined => attempt(() => clusterNode.read(file).toString());
