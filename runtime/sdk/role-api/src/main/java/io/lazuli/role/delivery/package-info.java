/** The rules of queue roles, shared by the cloud and the testkit. Not for roles: any release can change this package. */
package io.lazuli.role.delivery;
