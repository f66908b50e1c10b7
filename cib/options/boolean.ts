/** Whether Pacemaker reads the text as true. For crm syntax, use `isYes`. */
export const isTrue = (text: string | undefined): boolean => booleanValue(text) === true;

/** True or false as Pacemaker reads them, in any case; undefined if the text is neither. */
export function booleanValue(text: string | undefined): boolean | undefined {
  switch (text?.toLowerCase()) {
    case 'true':
    case 'on':
    case 'yes':
    case 'y':
    case '1':
      return true;
    case 'false':
    case 'off':
    case 'no':
    case 'n':
    case '0':
      return false;
    default:
      return undefined;
  }
}
