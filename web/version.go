package web

// Version is the number of this release, for the page, the command and the packages.
const Version = "1.9.0"
