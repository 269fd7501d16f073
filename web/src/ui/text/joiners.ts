// The build puts word joiners into the course's Thai (web/build/word-joiners.ts). They belong on the screen only.

/** For our own text on its way into a file or the clipboard. Never pass it a user's text. */
export const withoutJoiners = (text: string): string => text.replaceAll('\u2060', '');
