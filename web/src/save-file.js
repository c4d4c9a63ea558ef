// save-file.js saves files to the user's downloads.

/**
 * @param {string} name
 * @param {Blob} content
 */
export const saveFile = (name, content) => {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000); // By then, the browser has read it.
};
