// Keeps a long paste out of its text field, where laying it out would freeze the page.

/** The longest paste that a field shows, in characters. */
const MAX_FIELD_LENGTH = 100_000;

/** Cancels a long paste, and returns the text that its field would have had. Returns undefined for a short one, which goes ahead. */
export function takeLongPaste(event: ClipboardEvent): string | undefined {
  const { value, selectionStart, selectionEnd } = event.target as HTMLTextAreaElement;
  const pasted = event.clipboardData?.getData('text/plain') ?? '';
  if (pasted.length <= MAX_FIELD_LENGTH) return undefined;
  event.preventDefault();
  return value.slice(0, selectionStart) + pasted + value.slice(selectionEnd);
}
