import { emptyCib } from '../document/empty.js';
import { edit } from '../patch/apply.js';
import { create } from './create.js';
import { deletion } from './delete.js';
import { modify } from './modify.js';
import { inputOf, type QueryOperation, type UpdateOperation } from './operation.js';
import { query } from './query.js';
import { replace, sync } from './replace.js';
import type { Operation } from './request.js';
import { raise } from './version.js';

/** Apply a patchset that was made for the current version. */
const patch: UpdateOperation = {
  changes: true,
  transaction: true,
  run({ cib, editor, request, access }) {
    // The digest covers the whole document, so a restricted user could use it to guess hidden values.
    const options = { checkVersion: true, checkDigest: access === undefined };
    edit(cib.root, inputOf({ ...request, section: undefined }), options, editor);
  },
};

/** Start over with an empty configuration and status. */
const erase: UpdateOperation = {
  changes: true,
  transaction: true,
  run({ cib, editor }) {
    const { root } = cib;
    for (let i = root.children.length - 1; i >= 0; i--) editor.removeAt(root, i);
    for (const section of [...emptyCib().children]) editor.insert(root, section);
    raise(editor, 'admin_epoch');
  },
};

/** Raise the epoch. The CIB manager also gives the change of a secret its revision this way. */
const bump: UpdateOperation = {
  changes: true,
  transaction: true,
  run: ({ editor, request }) => (request.secret ? editor.touchConfiguration() : raise(editor, 'epoch')),
};

/** The operations that are a function of the CIB and the request alone. */
export const OPERATIONS: Partial<Record<Operation, QueryOperation | UpdateOperation>> = {
  query,
  noop: { changes: false, run: () => undefined },
  create,
  modify,
  replace,
  delete: deletion,
  erase,
  bump,
  patch,
  sync,
};

/** Whether an operation can change the CIB. */
export function isChange(operation: Operation): boolean {
  return operation === 'transaction' || operation === 'upgrade' || (OPERATIONS[operation]?.changes ?? false);
}

/** Whether an operation may be part of a transaction. */
export function isForTransactions(operation: Operation): boolean {
  const found = OPERATIONS[operation];
  return operation === 'upgrade' || (found?.changes === true && found.transaction);
}

export function keepsVersion(operation: Operation): boolean {
  const found = OPERATIONS[operation];
  return found?.changes === true && found.keepsVersion === true;
}

/** Whether an operation ends or hands over a lease or the trial. The CIB manager orders it like a change. */
export const endsTrial = (operation: Operation): boolean => operation === 'confirm' || operation === 'rollback';
