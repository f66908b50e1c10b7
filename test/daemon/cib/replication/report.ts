/** The fields of a replica's report for a CIB of one history, without trials, edits or tickets. */
export const PLAIN_REPORT = {
  hasTrial: false,
  hasTickets: false,
  secretSet: '',
  provenance: { history: 'one', isEmpty: false, isEdited: false, hasFinalTrial: false },
};
